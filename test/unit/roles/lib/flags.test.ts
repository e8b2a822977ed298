import { expect, it } from 'vitest'
import { oneLine, readFlags } from '../../../../roles/lib/ownership/k3s/flags.js'

it.each([
  ['--disable traefik \\\n--disable servicelb', '--disable traefik --disable servicelb'],
  ['--disable traefik \\\r\n  --disable servicelb \\\n', '--disable traefik --disable servicelb'],
  ['--disable traefik\\\n--disable servicelb', '--disable traefik --disable servicelb'],
  // A folded YAML block has already joined the lines.
  ['--disable traefik \\ --disable servicelb \\', '--disable traefik --disable servicelb'],
  ['\\\n--docker', '--docker'],
  ['  --docker\n\n', '--docker'],
  [String.raw`--node-label a=b\ c --x=\d`, String.raw`--node-label a=b\ c --x=\d`],
  ['', ''],
])('joins %j into one line', (args, line) => {
  expect(oneLine(args)).toBe(line)
})

it('parses flags into config.yaml settings', () => {
  const args = `--disable traefik \\\n --disable=servicelb -d /data "--node-name=a b" --docker --secrets-encryption=false -s https://a:6443`
  expect(readFlags(args)).toEqual({
    disable: ['traefik', 'servicelb'],
    'data-dir': '/data',
    'node-name': 'a b',
    docker: true,
    'secrets-encryption': false,
    server: 'https://a:6443',
  })
  expect(readFlags('')).toEqual({})
})
