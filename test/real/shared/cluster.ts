import type { Lab } from '../../lab/lab.js'

/** The cluster interface used by the steps that k3s and kubeadm share. The first server must be named server-1. */
export interface AnyCluster {
  readonly lab: Lab
  readonly dir: string
  readonly inventory: string
  readonly hosts: readonly string[]
  readonly vars: Record<string, unknown>
  set(vars: Record<string, unknown>): void
  setAgents(names: readonly string[]): void
  play(playbook: string, ...words: string[]): Promise<string>
  expectFailure(playbook: string, ...words: string[]): Promise<string>
  refuses(reason: RegExp, playbook: string, ...words: string[]): Promise<void>
  sh(host: string, script: string): Promise<string>
  onAll(script: string): Promise<string[]>
  kubectl(words: string): Promise<string>
}

export const isKubeadm = ({ vars }: AnyCluster): boolean => vars.distribution === 'kubeadm'
