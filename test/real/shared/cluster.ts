import type { Lab } from '../../lab/lab.js'

/** What the steps for both distributions need of a cluster. Its first server is server-1. */
export interface AnyCluster {
  readonly lab: Lab
  readonly dir: string
  readonly hosts: readonly string[]
  readonly vars: Record<string, unknown>
  set(vars: Record<string, unknown>): void
  play(playbook: string, ...words: string[]): Promise<string>
  refuses(reason: RegExp, playbook: string, ...words: string[]): Promise<void>
  sh(host: string, script: string): Promise<string>
  onAll(script: string): Promise<string[]>
  kubectl(words: string): Promise<string>
}

export const isKubeadm = ({ vars }: AnyCluster): boolean => vars.distribution === 'kubeadm'
