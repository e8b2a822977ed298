#!/bin/sh
# Makes the kubelet use kubelet-client-tsplay.pem. It renews that certificate itself, as any other.
current=/var/lib/kubelet/pki/kubelet-client-current.pem
ln -sf /var/lib/kubelet/pki/kubelet-client-tsplay.pem $current
sed -i -E "s#client-(certificate|key)-data: .*#client-\\1: $current#" /etc/kubernetes/kubelet.conf
systemctl restart kubelet
wait_until 'the kubelet is healthy' curl -fs --noproxy '*' --max-time "${request_limit:?}" http://127.0.0.1:10248/healthz
