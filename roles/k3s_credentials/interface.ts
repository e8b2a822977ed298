export interface Results {
  k3s_encryption_server: string

  k3s_token_selected_server: string
}
