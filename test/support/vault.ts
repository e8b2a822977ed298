import { encrypt } from '../../runner/secrets/vault/cipher.js'
import { writeEnvelope } from '../../runner/secrets/vault/envelope.js'

export const vaultText = (content: string | Buffer, password = 'pw', label?: string): string =>
  writeEnvelope(encrypt(Buffer.from(content), password, label))

/** Text that looks like a sops-encrypted file. */
export const sopsText = 'token: ENC[AES256_GCM,data:AA,iv:AA,tag:AA,type:str]\nsops:\n  version: 3.9.0\n'
