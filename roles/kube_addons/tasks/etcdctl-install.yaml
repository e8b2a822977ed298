- name: Create a temporary directory
  tempfile: { state: directory, suffix: .etcd }
  register: k3s_etcdctl_temp_dir

- name: Install etcdctl, and clean up
  when: "!ansible_check_mode"
  block:
    - name: Look for curl or wget
      inspect: { script: 'command -v curl || command -v wget || true' }
      when: k3s_etcdctl_dir === null
      register: k3s_etcdctl_downloader

    - name: Download etcd
      get_url:
        url: <%= k3s_etcdctl_mirror %>/<%= k3s_etcdctl_version %>/<%= k3s_etcdctl_name %>.tar.gz
        checksum: sha256:<%= k3s_etcdctl_mirror %>/<%= k3s_etcdctl_version %>/SHA256SUMS
        via: "<%= k3s_etcdctl_downloader.stdout === '' ? 'controller' : 'host' %>"
        dest: <%= k3s_etcdctl_temp_dir.path %>/etcd.tar.gz
        timeout: <%= 30 * cluster_timeout_factor %>
      environment: <%= extra_install_envs %>
      when: k3s_etcdctl_dir === null

    - name: Compute the checksum of the archive on the controller
      stat: { path: '<%= k3s_etcdctl_source_dir %>/<%= k3s_etcdctl_name %>.tar.gz', get_checksum: true }
      delegate_to: localhost
      become: false
      when: k3s_etcdctl_dir !== null
      register: k3s_etcdctl_archive_stat

    - name: Check the archive
      assert:
        code: release-files
        that: k3sEtcdctlIsGood({ k3s_etcdctl_archive_stat, k3s_etcdctl_source_dir, k3s_etcdctl_name })
        fail_msg: <%= k3s_etcdctl_source_dir %> has no <%= k3s_etcdctl_name %>.tar.gz that matches the checksum in SHA256SUMS
        remedies: ['Download that archive and SHA256SUMS of the same version of etcd into the directory']
        quiet: true
      when: k3s_etcdctl_dir !== null

    - name: Copy the archive to the host
      copy: { src: '<%= k3s_etcdctl_source_dir %>/<%= k3s_etcdctl_name %>.tar.gz', dest: <%= k3s_etcdctl_temp_dir.path %>/etcd.tar.gz, mode: '0600' }
      when: k3s_etcdctl_dir !== null

    - name: Unpack etcd
      unarchive: { src: <%= k3s_etcdctl_temp_dir.path %>/etcd.tar.gz, dest: <%= k3s_etcdctl_temp_dir.path %>, remote_src: true }

    - name: Check whether tsplay installed the present etcdctl
      stat: { path: <%= k3s_bin_dir %>/k3s-etcdctl, get_checksum: false }
      register: k3s_etcdctl_wrapper

    - name: Install etcdctl
      copy:
        src: <%= k3s_etcdctl_temp_dir.path %>/<%= k3s_etcdctl_name %>/etcdctl
        dest: <%= k3s_etcdctl_path %>
        remote_src: true
        mode: '0755'
        owner: root
        group: root
        backup: <%= !k3s_etcdctl_wrapper.stat.exists %>
        validate: "%s version"

  always:
    - name: Remove the temporary directory
      file: { path: <%= k3s_etcdctl_temp_dir.path %>, state: absent }
