k3s_scripts_dir: <%= k3s_config_dir %>/.tsplay-scripts
k3s_scripts_wrapper: "#!/bin/sh\n# Written by tsplay.\nexec sh <%= k3s_scripts_dir %>/node.sh"
