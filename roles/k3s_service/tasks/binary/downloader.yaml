# Sets k3s_downloader.stdout to the `via` of get_url: the controller downloads for a host that cannot.
- name: Look for curl or wget
  inspect: { script: 'if { command -v curl || command -v wget; } >/dev/null; then echo host; else echo controller; fi' }
  register: k3s_downloader
