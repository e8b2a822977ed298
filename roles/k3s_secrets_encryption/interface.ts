export interface Results {
  k3s_encryption_server: string
}
