# On the host. It has the results, and the lists of what the host had before.
conformance_work: /var/lib/tsplay-conformance
conformance_saved: <%= conformance_settings.results %>/<%= inventory_hostname %>-<%= conformance_host.time %>
conformance_places: <%= [conformance_work, conformance_host.manifests, conformance_host.runtime].map(quote).join(' ') %>
