kube_discards_volumes: <%= toBool(vars.discard_volumes ?? false) %>
