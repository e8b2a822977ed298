import { cpSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { map, object } from './samples.js'
import { documents, Site } from './site.js'

const secret = (db: string) => object('v1', 'Secret', 'saved', { stringData: { db } })

/** Returns a setting that restarts the node. */
export function podLimit({ place }: Site, maxPods: number): object {
  const { kubeadm_kubelet_config: kubelet } = place.group.vars as Record<string, object>
  return place.isK3s
    ? { server_config_yaml: `kubelet-arg: [max-pods=${maxPods}]` }
    : { kubeadm_kubelet_config: { ...kubelet, maxPods } }
}

/** Saves a plan in one checkout, and applies it in another. */
export async function savedPlan(site: Site): Promise<void> {
  const checkout = (name: string): Site => {
    const other = new Site({ ...site.place, dir: join(site.place.dir, name) })
    rmSync(other.place.dir, { recursive: true, force: true })
    other.write('.git', '')
    return other
  }
  const [author, job] = [checkout('author'), checkout('job/work')]
  const vars = (password: string) => ({
    cluster_manifests: ['saved.yaml', secret(password)],
    ...podLimit(site, 98),
  })
  const save = async (): Promise<string> => {
    author.write('saved.yaml', documents(map('saved', 'reviewed')))
    author.request(vars('reviewed-password'))
    const plan = await author.run(0, ['plan', '--out', 'plan.json'])
    cpSync(author.place.dir, job.place.dir, { recursive: true })
    return plan
  }
  const apply = (code: number) => job.run(code, ['apply', '--plan', 'plan.json'])

  await site.apply({ cluster_manifests: [map('saved', 'first'), secret('first-password')] })
  expect(await save()).toMatch(
    /data\.value changes .*Secret default\/saved data\.db changes .*restart server-1/,
  )
  expect(readFileSync(join(job.place.dir, 'plan.json'), 'utf8')).not.toMatch(/-password|cmV2aWV3ZWQt/)

  await site.apply({ cluster_manifests: [map('saved', 'first'), secret('their-password')] })
  expect(await apply(3)).toContain('different: the content of "change Secret default/saved"')
  await save()
  job.write('saved.yaml', documents(map('saved', 'edited')))
  expect(await apply(3)).toContain('different: the file saved.yaml')
  job.write('saved.yaml', documents(map('saved', 'reviewed')))
  job.request(vars('edited-password'))
  expect(await apply(3)).toContain('different: the file inventory.json')
  expect((await site.get('cm/saved')).data.value).toBe('first')

  job.request(vars('reviewed-password'))
  await site.kubectl('delete pod -n kube-system -l k8s-app=kube-dns --wait=false')
  await site.kubectl('run passing --image=registry.invalid/none --image-pull-policy=Never')
  await apply(0)
  expect((await site.get('cm/saved')).data.value).toBe('reviewed')
  expect(atob((await site.get('secret/saved')).data.db)).toBe('reviewed-password')
  await site.kubectl('delete pod passing --wait=false')
  await site.apply({})
}
