import { pure } from 'tsplay'
import { crashesOnSets, proxyConflicts } from 'tsplay/roles/lib/host/firewall/proxy-conflict.js'

export const kubeProxyCrashesOnSets = pure(crashesOnSets)

export const kubeProxyConflicts = pure(proxyConflicts)
