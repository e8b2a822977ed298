- name: Copy the database while k3s runs
  script: copy-sqlite.sh <%= [k3s_data_dir + '/server/db/state.db', k3s_sqlite_target + '/db', k3s_sqlite_timeout].map(quote).join(' ') %>

- name: Archive the copy
  shell: { cmd: tar -cf db.tar db && rm -r db, chdir: <%= k3s_sqlite_target %> }
  timeout: <%= k3s_sqlite_timeout %>
