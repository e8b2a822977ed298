kube_restored_backup: "<%= typeof vars.backup === 'string' ? kubeOptionPath(vars.backup, vars.inventory_dir) : null %>"
