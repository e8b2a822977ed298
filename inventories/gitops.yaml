# Three servers behind a virtual address, MetalLB for Services, and Flux for everything else.
# tsplay installs the add-ons once. Flux can then take them over, and this file still builds the cluster again.
#
# Create the Secret with which Flux decrypts your repository, and encrypt it:
#   age-keygen -o age.agekey
#   kubectl create secret generic sops-age -n flux-system --from-file=age.agekey --dry-run=client -o yaml > sops-age.sops.yaml
#   sops --encrypt --in-place --age "$(age-keygen -y age.agekey)" --encrypted-regex '^data$' sops-age.sops.yaml
# Keep sops-age.sops.yaml beside this file, and age.agekey out of git. Then:
#   SOPS_AGE_KEY_FILE=age.agekey tsplay apply -i gitops.yaml
# yaml-language-server: $schema=.schemas/inventory.schema.json
k3s_cluster:
  children:
    server:
      hosts:
        "192.0.2.[11:13]":
    agent:
      hosts:
        "192.0.2.[21:22]":

  vars:
    ansible_user: debian
    ansible_become: true

    k3s_version: v1.37.4+k3s1
    # A free address in the servers' network, outside the pool below.
    api_vip: 192.0.2.10

    # MetalLB replaces ServiceLB. Its speakers reach each other on this port.
    k3s_disable: [servicelb]
    firewall_between_nodes: [7946/tcp, 7946/udp]

    cluster_charts:
      - name: metallb
        repo: https://metallb.github.io/metallb
        version: 0.15.3
        namespace: metallb-system
        state: initial
        values:
          speaker: { frr: { enabled: false } }    # only BGP needs it

      - name: flux-operator
        repo: oci://ghcr.io/controlplaneio-fluxcd/charts
        version: 0.49.0
        namespace: flux-system
        state: initial

      - name: flux-instance
        repo: oci://ghcr.io/controlplaneio-fluxcd/charts
        version: 0.49.0
        namespace: flux-system
        state: initial
        values:
          instance:
            distribution: { version: 2.7.5 }
            # For a private repository, add another sops Secret below, and name it in pullSecret.
            sync: { url: "https://git.example.com/fleet.git", ref: refs/heads/main, path: clusters/home }
            kustomize:
              patches:
                - target: { kind: Kustomization }
                  patch: |
                    - op: add
                      path: /spec/decryption
                      value: { provider: sops, secretRef: { name: sops-age } }

    cluster_manifests:
      - { file: sops-age.sops.yaml, state: initial }

      - namespace: metallb-system
        state: initial
        objects:
          - apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: { name: default }
            spec: { addresses: [192.0.2.200-192.0.2.220] }
          - apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: { name: default }
            spec: { ipAddressPools: [default] }
