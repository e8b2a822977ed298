- import_tasks: reboot.yaml

- import_tasks: probe.yaml
