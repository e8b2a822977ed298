/**
 * Stops a service, replaces its data and starts it again, as in a database update. It checks the installed version
 * first, so a second run changes nothing.
 */
export const playbook = `- hosts: server-1,agent-1
  gather_facts: false
  tasks:
    - name: Read the installed version
      command: cat /srv/faults/version
      register: installed
      changed_when: false
      failed_when: false
    - name: Replace the data
      when: installed.stdout !== version
      block:
        - name: Stop the service
          systemd: { name: tsplay-faults, state: stopped }
        - name: Print without an end
          command: 'yes'
          timeout: 2
          when: vars.endless === 'true'
        - name: Upload a large file
          copy: { src: <%= source %>/large, dest: /srv/faults/large }
        - name: Write a small file
          copy: { content: "<%= version %>", dest: /srv/faults/small }
        - name: Upload a directory
          copy: { src: <%= source %>/tree, dest: /srv/faults }
        - name: Edit a file
          lineinfile: { path: /srv/faults/lines, line: "version <%= version %>", create: true }
        - name: Work for a while
          command: sleep 0.5
        - name: Record the version
          copy: { content: "<%= version %>", dest: /srv/faults/version }
      always:
        - name: Start the service
          systemd: { name: tsplay-faults, state: started }
    - name: Keep the service running
      systemd: { name: tsplay-faults, state: started }
`

const unit = `[Service]
ExecStart=/bin/sleep infinity
`

/** Installs the service and mounts a small tmpfs for its data. */
export const prepareHost = `mkdir -p /srv/faults
mountpoint -q /srv/faults || mount -t tmpfs -o size=96m tmpfs /srv/faults
printf '%s' '${unit}' >/etc/systemd/system/tsplay-faults.service
systemctl daemon-reload
systemctl start tsplay-faults`

export const restoreHost = `systemctl stop tsplay-faults
rm -f /etc/systemd/system/tsplay-faults.service
systemctl daemon-reload
umount /srv/faults
rmdir /srv/faults`
