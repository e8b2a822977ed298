# An external runtime has its own default, which the archive lacks. Releases differ in the tag.
- import_tasks: files.yaml

- name: List the images in the archive of the release
  command: { argv: [tar, -xOf, <%= k3s_image_archive %>, manifest.json] }
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: false
  when: k3s_image_archive !== null
  register: k3s_archive_manifest

- name: Check that the archive could be read
  fail:
    code: local-file
    msg: your machine has no zstd, so the pause image in <%= k3s_image_archive %> is unknown
    remedies: [Install zstd]
  run_once: true
  when: /zstd.*(Cannot exec|not found|No such file)|Can't initialize filter/.test(k3s_archive_manifest.stderr ?? '')
