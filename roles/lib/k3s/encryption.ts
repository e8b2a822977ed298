import type { Settings } from '../cluster/types.js'

export const encryptionSetting = 'secrets-encryption'

/** Whether these settings turn the encryption of Secrets on or off, or configure it in the API server. */
export const choosesEncryption = (settings: Settings): boolean =>
  encryptionSetting in settings || /encryption-provider-config=/.test(String(settings['kube-apiserver-arg']))
