export interface Params {
  k3s_addons_others?: readonly string[]
  k3s_addons_helm?: { kubeconfig?: string; binary_path?: string }
  k3s_addons_prunes?: boolean
  k3s_addons_speaker?: string
  k3s_addons_dir?: string
}
