dependencies:
  - k3s_cluster
  - k3s_s3
