import type { Finding } from 'tsplay'
import { type Cluster, refusal } from './cluster.js'

export const clientUrlRule = 'must be a URL such as https://127.0.0.1:6443, or the word default'

/** Checks `kubeconfig_server`. */
export const isClientUrl = (text: string): boolean =>
  text === 'default' || (/^https:\/\/[^\s/@?#]+\/?$/.test(text) && URL.canParse(text))

export const clientUrlFindings = ({ settings, run }: Cluster): Finding[] =>
  settings
    .filter(
      ({ name, value }) =>
        name === 'kubeconfig_server' &&
        typeof value === 'string' &&
        !isClientUrl(value) &&
        run.modules.has('k3s_kubeconfig'),
    )
    .map((at) => refusal(at, `'kubeconfig_server' ${clientUrlRule}`))
