/** A Linux distribution, as identified by os-release. */
export interface Distribution {
  readonly family: string
  readonly id: string
  readonly major: string
  /** The `VARIANT_ID` field. */
  readonly variant: string
}

/** Returns the k3s-selinux directory under https://rpm.rancher.io/k3s/stable/common/, using the logic of the k3s installer. */
export function selinuxFolder({ family, id, major, variant }: Distribution): string {
  if (family === 'suse')
    return variant === 'sle-micro' || ['sle-micro', 'sl-micro', 'sles'].includes(id) ? 'slemicro' : 'microos'
  if (['coreos', 'iot'].includes(variant)) return 'coreos'
  const version = Number(major || 7)
  if (version === 7 || (id === 'amzn' && version === 2)) return 'centos/7'
  // Fedora and Amazon Linux 2023 have higher version numbers than Enterprise Linux.
  return version === 8 || version > 36 ? 'centos/8' : 'centos/9'
}
