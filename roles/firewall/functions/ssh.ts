import { pure } from 'tsplay'
import { type SshAccess, sshAccess } from 'tsplay/roles/lib/host/firewall/ssh.js'
import { type UfwRule, ufwAdmits } from 'tsplay/roles/lib/host/firewall/ufw.js'

export const kubeSshAccess = pure(sshAccess)

/** Returns the ports of SSH that the rules of an inactive ufw would not admit. */
export const kubeBlockedSshPorts = pure(
  ({
    firewall_now: present,
    firewall_ssh: ssh,
  }: {
    firewall_now: { rules: readonly UfwRule[] }
    firewall_ssh: SshAccess
  }) => ssh.needed.filter((port) => !ufwAdmits(present.rules, port, ssh.session)),
)
