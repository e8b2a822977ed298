backup_dir: <%= inventory_dir %>/backups
keep: 7
