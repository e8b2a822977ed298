# The first half of the step, for a role that stops the node and leaves its start to a later role.
- import_tasks: turn.yaml

- import_tasks: may-stop.yaml

- import_tasks: vacate.yaml
