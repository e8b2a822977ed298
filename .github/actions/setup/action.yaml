name: Set up the tests
description: Installs the tools of all tests and builds tsplay. Later steps must run as root, which the lab needs.

inputs:
  k3s:
    description: If true, downloads the newest releases of two minor versions of k3s, and sets TSPLAY_REAL_K3S to their directory.
    default: 'false'

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: 26
    - name: Install the Python of .python-version, for ansible-core
      uses: actions/setup-python@v5
    - name: Install micromamba, for the tests with real Kubernetes
      uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - name: Download k3s
      if: inputs.k3s == 'true'
      shell: bash
      run: |
        for channel in v1.36 v1.37; do
          url=$(curl -fsS --retry 3 -o /dev/null -w '%{redirect_url}' "https://update.k3s.io/v1-release/channels/$channel")
          release=${url##*/}
          for file in k3s k3s-airgap-images-amd64.tar sha256sum-amd64.txt; do
            curl -fsSL --retry 3 --create-dirs -o "$RUNNER_TEMP/k3s/${release/\%2B/+}/$file" "${url%/tag/*}/download/$release/$file"
          done
        done
        echo "TSPLAY_REAL_K3S=$RUNNER_TEMP/k3s" >>"$GITHUB_ENV"
    - name: Install the tools and build
      shell: bash
      run: |
        sudo chown -R root: .
        sudo env "PATH=$PATH" CI=true sh scripts/setup-all.sh
