# The working directory on the host. It contains the results, and the lists of pods and images from before the test.
conformance_work_dir: /var/lib/tsplay-conformance
conformance_output_dir: <%= conformance_settings.results %>/<%= inventory_hostname %>-<%= conformance_host.time %>
conformance_script_args: <%= [conformance_work_dir, conformance_host.manifests, conformance_host.runtime].map(quote).join(' ') %>
