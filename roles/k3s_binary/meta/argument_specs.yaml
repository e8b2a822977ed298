argument_specs:
  main:
    short_description: Installs a k3s version next to the running one.
    options:
      airgap_dir: { type: path, context: { distribution: any }, description: 'Directory on your machine with the files of a k3s version, or with a subdirectory for each version. Relative paths start in the directory of the inventory.' }
      k3s_mirror: { type: str, default: 'https://github.com/k3s-io/k3s/releases/download', description: 'Base URL of the downloads: <mirror>/<version>/<file>. For another layout, put {version} (v1.37.1+k3s1) or {tag} (v1.37.1-k3s1) into the URL.' }
