#!/bin/sh
# Tries the HTTP and TCP probes of the control plane as the kubelet does: without credentials.
# A component can answer its administrator and fail them. The kubelet then kills it some minutes later.

# Prints NAME SCHEME HOST PORT PATH for each probe without headers. Usage: probes_of COMPONENT
probes_of() {
  # shellcheck disable=SC2016 # a template of Go
  kubectl patch --local --type merge --patch '{}' --filename "/etc/kubernetes/manifests/$1.yaml" --output go-template='
{{- range $container := .spec.containers}}{{if eq .name $.metadata.name}}{{range $name, $probe := .}}
  {{- if eq $name "startupProbe" "readinessProbe" "livenessProbe"}}{{with or .httpGet .tcpSocket}}{{if not .httpHeaders}}
    {{- $port := print .port}}
    {{- range $container.ports}}{{if eq (print .name) $port}}{{$port = print .containerPort}}{{end}}{{end}}
    {{- $scheme := "TCP"}}{{if $probe.httpGet}}{{$scheme = or .scheme "HTTP"}}{{end}}
    {{- println $name $scheme (or .host "127.0.0.1") $port (or .path "/")}}
  {{- end}}{{end}}{{end}}
{{- end}}{{end}}{{end}}'
}

request() {
  curl -gs --insecure --noproxy '*' --max-time "${request_limit:?}" --output /dev/null --write-out "%{$1}" "$2://$host:$port/${path#/}" || true
}

# Whether the probe passes, or gets an answer that waiting would not change.
is_settled() {
  if [ "$scheme" = TCP ]; then
    [ "$(request num_connects http)" -gt 0 ]
  else
    status=$(request http_code "$scheme")
    case $status in [23]?? | 40[0-4]) ;; *) false ;; esac
  fi
}

for component in $(components); do
  probes=$(probes_of "$component")
  printf '%s\n' "$probes" | while read -r name scheme host port path; do
    case $host in '') continue ;; *:*) host="[$host]" ;; esac
    status=
    wait_until "$component passes its $name at $host:$port" is_settled
    case $status in 4*) ;; *) continue ;; esac
    echo "$component fails its $name, so the kubelet takes it for broken: $path answers with the status $status"
    case $status in 401 | 403) echo "Probes are anonymous: allow such requests for $path, or change the probes with kubeadm_patches" ;; esac
    exit 1
  done
done
