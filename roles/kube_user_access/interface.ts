import type { UserRequest } from './lib/request.js'

export interface Results {
  k3s_person: UserRequest | null
}
