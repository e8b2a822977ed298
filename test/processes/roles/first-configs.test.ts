import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { k3sTraefikValues } from '../../../roles/kube_addons/functions/charts.js'
import { parseManifest } from '../../../roles/lib/objects/input/manifest.js'
import { shellNames } from '../../lab/modules/shells.js'
import { localController, runModule, shellNamed, shells } from '../../support/cases.js'
import { findModule } from '../../support/library.js'
import { localHost } from '../../support/local-host.js'
import { temporaryFolder } from '../../support/playbook.js'

const available = shells()
afterAll(() => {
  for (const { close } of available) close()
})

it.each(shellNames)(
  'kube_first_configs puts an encrypted variable into a Secret, under %s',
  async (shell) => {
    const { argv, env } = shellNamed(available, shell)
    const dir = temporaryFolder()
    const decryption = { open: () => '', mask: () => undefined, variables: () => ['PLANTED'] }
    const context = { host: localHost(argv, env), controller: { ...localController(dir), decryption } }
    const configs = k3sTraefikValues({ k3s_traefik_values: { word: 'PLANTED' } })[0]!.objects
    const dest = join(dir, 'first.yaml')
    const run = () => runModule(findModule('kube_first_configs')!, { dest, configs }, context, true)
    expect((await run()).change?.differences).toEqual([])
    const [secret, config] = parseManifest('', readFileSync(dest, 'utf8'))
    expect(atob(Object(secret!.data)['values.yaml'])).toContain('word: PLANTED')
    expect(config!.spec).toMatchObject({ valuesSecrets: [{ name: secret!.metadata.name }] })
    expect(JSON.stringify(config)).not.toContain('PLANTED')
    expect([statSync(dest).mode & 0o777, (await run()).change]).toEqual([0o600, undefined])
  },
)
