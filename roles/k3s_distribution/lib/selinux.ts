/** A distribution, by os-release. */
export interface Distribution {
  readonly family: string
  readonly id: string
  readonly major: string
  /** `VARIANT_ID` */
  readonly variant: string
}

/** The folder of k3s-selinux for a distribution below https://rpm.rancher.io/k3s/stable/common/, as k3s's installer chooses it. */
export function selinuxFolder({ family, id, major, variant }: Distribution): string {
  if (family === 'suse') return [id, variant].includes('sle-micro') ? 'slemicro' : 'microos'
  if (['coreos', 'iot'].includes(variant)) return 'coreos'
  const version = Number(major || 7)
  if (version === 7 || (id === 'amzn' && version === 2)) return 'centos/7'
  // Fedora and Amazon Linux 2023 have numbers above those of Enterprise Linux.
  return version === 8 || version > 36 ? 'centos/8' : 'centos/9'
}
