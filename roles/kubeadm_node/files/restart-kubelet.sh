#!/bin/sh
systemctl daemon-reload
systemctl restart kubelet
wait_for_components
