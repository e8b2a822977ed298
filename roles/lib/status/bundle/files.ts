import { createRedactor, maskFile, secretsIn } from 'tsplay/kit'
import { sectionsOf } from './collect.js'

/** The secrets of Kubernetes that a log may show without a name. */
const secretForms = [
  // Tokens of k3s, of kubeadm and of service accounts.
  /\bK10[\da-f]{64}::[^\s"']+/g,
  /(?<![\w./-])[a-z\d]{6}\.[a-z\d]{16}(?![\w/-])/g,
  /\beyJ[\w-]+\.[\w-]+\.[\w-]*/g,
  // The kubelet prints the environment of a container that does not start.
  /(?<=EnvVar\{Name:[^,]{1,200},Value:)[^,].*?(?=,ValueFrom:|$)/gm,
  // A base64-encoded key, even if truncation has removed its PEM header.
  /(?<![\w+/])(?=(?:[a-z\d+/]*[A-Z]){8})[A-Za-z\d+/]{43,}=*/g,
]

function secretsOf(name: string, text: string): string[] {
  if (name.startsWith('settings/')) return secretsIn('', text)
  if (!name.startsWith('secrets/')) return []
  if (/(?:token|password)$/.test(name)) return [text, text.replace(/^K10\w+::\w+:/, '')]
  return secretsIn('env', text.replace(/^export /gm, '').split('\n'))
}

/**
 * Returns the files of a bundle by their paths, without secrets.
 * @param outputs the output of `collectScript` by host
 * @param redact masks the secrets that the run knows
 */
export function bundleFiles(
  outputs: readonly (readonly [host: string, output: string])[],
  findings: Readonly<Record<string, string | object>>,
  redact: (text: string) => string,
): [path: string, text: string][] {
  const sections = outputs.flatMap(([host, output]) =>
    [...sectionsOf(output)].map(([name, text]) => ({ host, name, text })),
  )
  const ofHosts = createRedactor()
  ofHosts.add(sections.map(({ name, text }) => secretsOf(name, text)))
  const mask = (text: string): string =>
    secretForms.reduce((rest, form) => rest.replace(form, '***'), maskFile(redact(ofHosts.text(text))))
  const print = (data: string | object): string =>
    typeof data === 'string'
      ? mask(data)
      : JSON.stringify(data, (_, value) => (typeof value === 'string' ? mask(value) : value), 2)
  const shown = sections.filter(({ name }) => !name.startsWith('secrets/'))
  return [
    ...Object.entries(findings),
    ...shown.map(({ host, name, text }) => [`hosts/${host}/${name}`.replace(/\.\.+/g, '.'), text] as const),
  ].map(([path, data]) => [path, print(data)])
}
