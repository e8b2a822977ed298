import { type ApplyHost, defineModule, ModuleFailure, type ProbeHost, schema, z } from 'tsplay'

const args = z.strictObject({
  path: schema.path.describe('The file. It must be there.'),
  key: schema.name.refine((key) => /^[A-Z_]+$/.test(key), 'must be capital letters'),
  value: schema.text.describe('What it shall be.'),
})
type Args = z.output<typeof args>

const read = `
[ -f "$path" ] || { echo "no such file: $path" >&2; exit 1; }
sed -n "s/^$key=//p" "$path"`

// Beside the file, then renamed over it: whatever fails, the old file is whole.
const write = `
umask 077
temp=$(mktemp "$path.XXXXXX") || exit 1
trap 'rm -f "$temp"' EXIT
cp -p "$path" "$temp" && sed "/^$key=/d" "$path" >"$temp" &&
  printf '%s="%s"\\n' "$key" "$value" >>"$temp" && mv "$temp" "$path"`

export const default_value = defineModule({
  name: 'default_value',
  doc: {
    summary: 'Keep one value of a file in /etc/default',
    examples: ['- name: More log\n  default_value: { path: /etc/default/k3s, key: OPTIONS, value: --debug }'],
  },
  args,
  canPrefetch: true,
  async probe(host: ProbeHost, { path, key }: Args) {
    const { stdout } = await host.query({ body: read, vars: { path, key } })
    return stdout.toString().trim()
  },
  diff({ path, key, value }: Args, now: string) {
    if (/["\\$`]/.test(value)) throw new ModuleFailure(`${key} cannot hold ${value}`)
    if (now === `"${value}"`) return undefined
    return {
      summary: [`set ${key} in ${path}`],
      differences: [{ subject: path, before: `${key}=${now}\n`, after: `${key}="${value}"\n` }],
      data: undefined,
    }
  },
  async apply(host: ApplyHost, { path, key, value }: Args) {
    const { code, stderr } = await host.run({ body: write, vars: { path, key, value } })
    if (code !== 0) throw new ModuleFailure(`could not write ${path}: ${stderr}`)
    return { key }
  },
})
