type K3sPhase =
  | `k3s-${'snapshot' | 'servers' | 'agents' | 'certificates'}`
  | `power-${'servers' | 'agents'}`
  | `encryption-${number}`
  | 'ca-all'
  | 'ca-first'
  | 'ca'
  | 'token'

type KubeadmPhase =
  | `kubeadm-${'create' | 'etcd' | 'runtime' | 'control-plane' | 'upload' | 'kubelet'}`
  | `kubeadm-join-${'servers' | 'agents'}`
  | `kubeadm-${'certificates' | 'kubelet-certificates'}`

type SharedPhase = 'reboot' | `restore-${'stop' | 'restore' | 'start'}`

/** These phases are planned and printed, but their plays find their hosts in another way. */
type PlannedOnly =
  | 'check'
  | `check-${'nodes' | 'dns' | 'controllers'}`
  | 'etcd-members'
  | 'leave'
  | 'marks'
  | 'own'
  | 'stay'
  | 'wipe'

/** The phases of the shipped operations. A play whose `kube_phase` is not in the plan would run on no host. */
export type PhaseName = K3sPhase | KubeadmPhase | SharedPhase | PlannedOnly
