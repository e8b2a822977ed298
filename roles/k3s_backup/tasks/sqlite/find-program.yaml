- name: Look for a program that copies SQLite in use
  inspect: { src: copy-sqlite.sh }
  register: k3s_sqlite_program
