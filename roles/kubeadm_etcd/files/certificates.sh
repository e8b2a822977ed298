#!/bin/sh
# etcd and its clients read their certificates for each connection, so nothing restarts.
install_signed
