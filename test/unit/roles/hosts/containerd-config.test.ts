import * as fc from 'fast-check'
import { parse } from 'smol-toml'
import { expect, it } from 'vitest'
import { kubeIsReadOrMissing } from '../../../../roles/cgroup_driver/functions/runtime.js'
import {
  configureContainerd,
  hasLogins,
  pauseImageOf,
} from '../../../../roles/lib/host/cgroup-driver/containerd-config.js'
import { hostsFiles } from '../../../../roles/lib/kubeadm/registries.js'

const cri = 'io.containerd.grpc.v1.cri'
const runc = `plugins."${cri}".containerd.runtimes.runc`
const wanted = { driver: 'systemd', binDir: '/b"in', confDir: '/conf', pauseImage: 'pause:1' }
const registries = { dir: '/certs.d', logins: { 'a.example': { password: 'p\\"' } } }
const configured = {
  version: 2,
  plugins: {
    [cri]: {
      sandbox_image: 'pause:1',
      cni: { bin_dir: '/b"in', conf_dir: '/conf' },
      containerd: {
        runtimes: { runc: { runtime_type: 'io.containerd.runc.v2', options: { SystemdCgroup: true } } },
      },
      registry: { config_path: '/certs.d', configs: { 'a.example': { auth: { password: 'p\\"' } } } },
    },
  },
}

/** Configures a text, and checks the data, the comments and a second run. */
function expectConfigured(text: string, others: object = {}): string {
  const after = configureContainerd(text, { ...wanted, registries })
  expect(parse(after)).toEqual({ ...configured, ...others })
  for (const [comment] of text.matchAll(/# keep[^\r\n]*/g)) expect(after).toContain(comment)
  expect(configureContainerd(after, { ...wanted, registries })).toBe(after)
  return after
}

it.each<[string, string, object?]>([
  [
    'a comment after a heading',
    `version = 2\n[${runc}.options] # keep [1]\n  SystemdCgroup = false # keep = "2"\n`,
  ],
  ['quoted keys and spaces', `"version" = 0x2\n[ 'plugins' . '${cri}' . "cni" ]\n'bin_dir'='/a#b' # keep`],
  [
    'dotted keys',
    `version = 2\n[plugins."${cri}"]\ncontainerd.runtimes.runc.options.SystemdCgroup = false\ncni.bin_dir = ""\n`,
  ],
  [
    'inline tables',
    `version = 2\nplugins = { "${cri}" = { cni = {}, registry = { configs = {} } } } # keep\n`,
  ],
  ['a table after its subtable', `version = 2\n[${runc}.options]\n[${runc}] # keep\n`],
  ['a multi-line value', `version = 2\n[plugins."${cri}"]\nsandbox_image = """\\\n  old\\\n""" # keep\n`],
  [
    'settings inside a string',
    `root = '''\nversion = 3\n[${runc}.options]\nSystemdCgroup = false\n'''\n`,
    { root: `version = 3\n[${runc}.options]\nSystemdCgroup = false\n` },
  ],
  [
    'comments among the disabled plugins',
    `version = 2\ndisabled_plugins = [ # keep "cri", ]\n  "${cri}", # keep too\n  'a.b',\n]\n`,
    { disabled_plugins: ['a.b'] },
  ],
  ['arrays of tables', 'version = 2\n[[a]]\nb = [\n  [1.0],\n]\n[[a]]\n', { a: [{ b: [[1]] }, {}] }],
])('edits a configuration with %s', (_, text, others) => {
  expectConfigured(text, others)
})

it('keeps a byte order mark and CRLF', () => {
  const after = expectConfigured('\uFEFF# keep\r\ndisabled_plugins = ["cri"]\r\n', { disabled_plugins: [] })
  expect(after).toMatch(/^\uFEFFversion = 2\r\n/)
  expect(after).not.toMatch(/[^\r]\n/)
})

it('keeps the types of the other values of an inline table', () => {
  const text = `version = 2\n[${runc}]\noptions = { a = 1.0, b = 9007199254740993, c = [{ d = 1 }] }\n`
  expect(configureContainerd(text, wanted)).toContain(
    'options.a = 1.0\noptions.SystemdCgroup = true\noptions.b = 9007199254740993\noptions.c = [{ d = 1 }]\n',
  )
})

it('edits every way to split the key of a setting into heading, dotted key and inline tables', async () => {
  const paths = [
    ['containerd', 'runtimes', 'runc', 'options', 'SystemdCgroup'],
    ['cni', 'conf_dir'],
    ['registry', 'config_path'],
  ].map((path) => ['plugins', `'${cri}'`, ...path])
  const spelling = fc.tuple(fc.constantFrom(...paths), fc.nat(6), fc.array(fc.boolean(), { minLength: 7 }))
  await fc.assert(
    fc.property(spelling, ([path, depth, isInline]) => {
      const heading = path.slice(0, Math.min(depth, path.length - 1))
      const entry = path
        .slice(heading.length, -1)
        .reduceRight(
          (rest, key, at) => (isInline[at] ? `${key} = { ${rest} }` : `${key}.${rest}`),
          `${path.at(-1)} = ""`,
        )
      expectConfigured(
        `version = 2\n${heading.length > 0 ? `[${heading.join('.')}] # keep 1` : ''}\n${entry} # keep 2\n`,
      )
    }),
  )
})

it('names the line of invalid TOML, but not its text', () => {
  expect(() => configureContainerd('version = 2\npassword = hunter22\n', wanted)).toThrow(
    /^\/etc\/containerd\/config.toml is not valid TOML \(line 2: (?!.*hunter22)/s,
  )
})

it('refuses a value where a table belongs', () => {
  expect(() => configureContainerd('version = 2\nplugins = 1\n', wanted)).toThrow('not a table')
})

it('finds registries, logins and the pause image in any spelling', () => {
  const text = `version = 2\nplugins."${cri}" = { "sandbox_image" = 'own', registry.configs.a = { auth = { password = "p" } } }\n`
  expect([pauseImageOf(text), hasLogins(text)]).toEqual(['own', true])
  expect(() => configureContainerd(text, { ...wanted, registries })).toThrow('its own settings of registries')
  const lookalike = 'a = """\nsandbox_image = "no"\n[a.auth]\n"""'
  expect([pauseImageOf(lookalike), hasLogins(lookalike)]).toEqual([undefined, false])
})

it('takes only a missing file for an empty one', () => {
  const results = [{ text: '' }, { msg: 'no such file: /a' }, { msg: 'not a file: /a' }, {}]
  expect(results.map((result) => kubeIsReadOrMissing(result))).toEqual([true, true, false, false])
})

it('writes a valid hosts.toml for a mirror that is listed twice', () => {
  const [file] = hostsFiles(
    { mirrors: { 'docker.io': { endpoint: ['a.example', 'https://a.example/'] } } },
    [],
  )
  expect(Object.keys(parse(file!.content).host!)).toEqual(['https://a.example'])
})

it.each([
  [2, '2.4.3', '', { bin_dir: wanted.binDir }],
  [3, '2.0.5', '', { bin_dir: wanted.binDir }],
  [3, '2.1.9', '', { bin_dirs: [wanted.binDir] }],
  [3, '2.3.0', 'bin_dir = "/old"', { bin_dir: wanted.binDir }],
  [3, '2.4.3', 'bin_dir = "/old"', { bin_dir: '', bin_dirs: [wanted.binDir] }],
  [4, '2.4.3', '', { bin_dirs: [wanted.binDir] }],
])(
  'a file of version %d for containerd %s with %j names the CNI plugins once',
  (format, version, line, expected) => {
    const runtime = 'io.containerd.cri.v1.runtime'
    const config = configureContainerd(`version = ${format}\n[plugins."${runtime}".cni]\n${line}\n`, {
      ...wanted,
      version,
    })
    expect(parse(config)).toHaveProperty(['plugins', format === 2 ? cri : runtime, 'cni'], {
      ...expected,
      conf_dir: '/conf',
    })
    expect(configureContainerd(config, { ...wanted, version })).toBe(config)
  },
)
