import { pure } from 'tsplay'
import { type AddonObject, editsOf } from 'tsplay/roles/lib/kubeadm/addon-edits.js'
import { type AddonHashes, addons, appliedHashes } from 'tsplay/roles/lib/kubeadm/addons.js'
import type { NodeSettings } from 'tsplay/roles/lib/kubeadm/types.js'

export const kubeadmAppliedHashes = pure(appliedHashes)

const settingOf: Readonly<Record<string, string>> = {
  ConfigMap: 'kubeadm_proxy_config',
  Deployment: 'kubeadm_patches',
}

function lossOf(name: string, object: AddonObject | undefined, key: string): string[] {
  const edits = object ? editsOf(object) : []
  if (edits.length === 0) return []
  const setting = settingOf[object!.kind]
  const remedy = setting
    ? `put them in ${setting}`
    : `set ${key}.disabled: true in kubeadm_cluster_config, and manage the addon yourself`
  return [`kubeadm drops the edits of ${name}: ${edits.join(', ')}. To keep them, ${remedy}`]
}

/**
 * Returns the addons whose phases need not run, and the arguments of kube_plan_extras for the others.
 * @param items the objects of the addons
 */
export const kubeadmAddonPlan = pure(
  (
    { cluster }: NodeSettings,
    items: readonly AddonObject[],
    { applied, wanted, upgrades }: { applied: AddonHashes; wanted: AddonHashes; upgrades: boolean },
  ) => {
    const found = new Map(items.map((item) => [`${item.kind} kube-system/${item.metadata.name}`, item]))
    const enabled = addons.filter(({ key }) => !cluster[key]?.disabled)
    const missing = enabled.filter(({ objects }) => !found.has(objects[0]))
    const present = enabled.filter((addon) => !missing.includes(addon))
    const kept = present.filter(({ key }) => applied[`${key}_addon`] === wanted[`${key}_addon`])
    const changed = present.filter((addon) => !kept.includes(addon))
    const risks = (upgrades ? enabled : [...missing, ...changed]).flatMap(({ key, objects }) =>
      objects.flatMap((name) => lossOf(name, found.get(name), key)),
    )
    const returns = missing.map(
      ({ key, objects }) =>
        `kubeadm installs the deleted ${objects[0]} again, unless kubeadm_cluster_config has ${key}.disabled: true`,
    )
    return {
      kept: kept.map(({ phase }): string => phase),
      extras: {
        objects: changed.map(({ objects }) => ({ action: 'change', name: objects[0] })),
        apply: missing.map(({ objects }) => objects[0]),
        warnings: [...returns, ...risks],
        risks,
      },
    }
  },
)
