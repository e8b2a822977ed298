k3s_uses_s3: <%= k3s_server_settings['etcd-s3'] === true || Object.keys(vars.snapshot_s3 ?? {}).length > 0 %>
k3s_bucket_secret_name: <%= k3sBucketSecretName(k3s_server_settings) %>
# The settings of S3 without the prefix etcd-s3-, with their secrets.
k3s_bucket_settings: >-
  <%= k3sBucketSettings(k3s_environment_given, vars.k3s_bucket_secret?.secrets?.[0]?.data ?? {}, k3sWithSecrets(k3s_server_settings, k3s_user_config, k3s_args), vars.snapshot_s3 ?? {}) %>
k3s_bucket_timeout: <%= 20 * cluster_timeout_factor %>
