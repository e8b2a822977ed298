import assert from 'node:assert/strict'
import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { quote } from '../../../runner/expression/helpers/text.js'
import { systemdImage } from '../../lab/image.js'
import type { Lab } from '../../lab/lab.js'
import { NODE_ON_HOST } from '../../lab/paths.js'
import { runOrThrow } from '../../lab/run.js'
import { onGuest } from './guest.js'

const checkout = resolve(import.meta.dirname, '../../..')

/** Runs a script in the virtual machine's copy of the checkout, with the functions `lab` and `tsplay`. */
const inCheckout = (lab: Lab, script: string): Promise<string> =>
  onGuest(
    lab,
    `cd /root/tsplay
    export NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt TSPLAY_LAB_TIMEOUT_FACTOR=10
    lab() { npm run --silent lab -- "$@"; }
    tsplay() { node dist/runner/cli.cjs -i .lab/inventory.yaml "$@"; }
    ${script}`,
  )

const copyFolder = (lab: Lab, from: string, to: string, tarArguments = '.'): Promise<string> =>
  onGuest(
    lab,
    `mkdir -p ${quote(to)}; tar -x --numeric-owner -C ${quote(to)}`,
    `(cd ${quote(from)} && tar -c ${tarArguments})`,
  )

async function checkNodes(lab: Lab, count: number): Promise<void> {
  const nodes = await inCheckout(lab, 'lab ssh server-1 sudo k3s kubectl get nodes')
  assert.equal(nodes.match(/ Ready /g)?.length, count, nodes)
}

/** Runs `npm run demo` in the virtual machine. It needs KVM, because its five hosts overload an emulated processor. */
export async function demo(lab: Lab): Promise<void> {
  assert.match(await inCheckout(lab, 'npm run demo -- --k3s stand-in'), /no changes on 5 hosts/)
  await checkNodes(lab, 5)
}

/** Runs the lab inside the virtual machine, which has systemd, systemd-resolved and cgroup v2 like a user's machine. */
export const nestedSteps: Readonly<Record<string, (lab: Lab) => Promise<void>>> = {
  /** Copies Node.js, npm and the tracked files. The host image is copied too, because its build is slow under emulation. */
  async copy(lab) {
    const npm = realpathSync((await runOrThrow('sh', ['-c', 'command -v npm'])).trim())
    await copyFolder(lab, resolve(npm, '../..'), '/opt/npm')
    await onGuest(
      lab,
      `ln -s ${NODE_ON_HOST} /usr/local/bin; ln -s /opt/npm/bin/npm-cli.js /usr/local/bin/npm`,
    )
    await onGuest(lab, 'ln -s /opt/npm/bin/npx-cli.js /usr/local/bin/npx')
    await copyFolder(lab, checkout, '/root/tsplay', '$(git ls-files)')
    const image = await systemdImage(console.error, 12)
    await copyFolder(lab, image, image)
  },

  async setup(lab) {
    await inCheckout(lab, 'sh scripts/setup.sh')
  },

  async create(lab) {
    await inCheckout(lab, 'lab up --nodes 2; tsplay cluster.yaml')
    await checkNodes(lab, 2)
  },

  /** Checks that a host resolves the name of Debian's mirror, although the controller uses the stub of systemd-resolved. */
  async names(lab) {
    await inCheckout(lab, 'lab ssh agent-1 getent hosts deb.debian.org')
  },

  async power(lab) {
    await inCheckout(lab, 'tsplay reboot.yaml --limit agent-1; lab cut agent-1')
    assert.match(await inCheckout(lab, 'lab status'), /server-1 .* running\nagent-1 .* down$/)
    await inCheckout(lab, 'lab boot agent-1')
  },

  async down(lab) {
    await inCheckout(lab, 'tsplay reset.yaml -e confirm=tsplay-lab; lab down')
    const traces = `systemctl list-units --all --no-legend 'tsl*'; ip -o link | grep tsl; grep tsplay /proc/mounts
      iptables-save | grep tsplay; pgrep -l nspawn`
    assert.equal(await onGuest(lab, `set +e; ${traces}; exit 0`), '')
  },
}
