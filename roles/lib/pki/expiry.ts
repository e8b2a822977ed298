import { hostList, type Problem, type Remedy, refusal } from 'tsplay/kit'
import { type CertificateFiles, certificateExpiry, type Expiry } from '../cluster/certificates.js'

/** As the default of `tsplay status`. */
const minDays = 30

/** A damaged file must not stop the plan, which may repair it. */
const readable = ({ host, text }: CertificateFiles, now: number): Expiry[] =>
  text.split(/^(?=== )/m).flatMap((file) => {
    try {
      return certificateExpiry([{ host, text: file }], now)
    } catch {
      return []
    }
  })

function warningOf(subject: string, due: readonly Expiry[], remedy: Remedy): Problem[] {
  const [first] = due.toSorted((a, b) => a.days - b.days)
  if (!first) return []
  const hosts = hostList([...new Set(due.map(({ host }) => host))])
  return [
    refusal(
      `${subject} on ${hosts} ${first.days < 0 ? 'have expired' : 'expire soon'}, the first on ${first.expires}`,
      remedy,
    ),
  ]
}

/** Returns at most two warnings, because a rotation does not replace the CAs. */
export function expiryWarnings(
  nodes: readonly CertificateFiles[],
  distribution: 'k3s' | 'kubeadm',
  now: number,
): Problem[] {
  const due = nodes.flatMap((node) => readable(node, now)).filter(({ days }) => days < minDays)
  const rotate = { text: 'Replace them', command: 'certificates', options: { rotate: true } }
  const newCas =
    distribution === 'k3s'
      ? { text: 'Install new CAs', command: 'certificates', options: { ca_dir: 'DIRECTORY' } }
      : {
          text: 'Replace them by hand: https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/',
        }
  return [
    ...warningOf(
      'certificates',
      due.filter(({ isCa }) => !isCa),
      rotate,
    ),
    ...warningOf(
      'CAs',
      due.filter(({ isCa }) => isCa),
      newCas,
    ),
  ]
}
