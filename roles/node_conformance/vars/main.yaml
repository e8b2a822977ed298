# The working directory on the host. It contains the results, and the lists of pods and images from before the test.
conformance_work: /var/lib/tsplay-conformance
conformance_saved: <%= conformance_settings.results %>/<%= inventory_hostname %>-<%= conformance_host.time %>
conformance_places: <%= [conformance_work, conformance_host.manifests, conformance_host.runtime].map(quote).join(' ') %>
