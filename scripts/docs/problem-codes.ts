import type { ConnectErrorCode } from '../../runner/transport/transport.js'
import { type Catalogue, consentCodes, problemCodes, warningCodes } from './problem-catalogue.js'

/** The codes that the engine gives. */
const connectionCodes: Catalogue<`connect-${ConnectErrorCode}`> = {
  'connect-auth': ['The login was rejected.', 'Check the user and the key.'],
  'connect-become': ['The change of user has failed.', 'Check sudo and its password.'],
  'connect-closed': ['The connection was lost.', 'Repeat the command.'],
  'connect-config': ['A connection setting is invalid.', 'Correct it.'],
  'connect-dns': ['The host name does not resolve.', 'Correct `ansible_host`.'],
  'connect-host-key-changed': ['The host has another key.', 'Find out why before you remove the old one.'],
  'connect-host-key-revoked': ['The host key is revoked.', 'Give the host a new key.'],
  'connect-host-key-unknown': ['The host key is new.', 'Compare its fingerprint, and accept it.'],
  'connect-key-file': ['A private key cannot be used.', 'Check its path and passphrase.'],
  'connect-locked': ['Another run has locked the host.', 'Wait for that run.'],
  'connect-proxy': ['The jump host or proxy has failed.', 'Check its settings.'],
  'connect-refused': ['Nothing listens at the SSH port.', 'Start sshd, or correct `ansible_port`.'],
  'connect-shell': ['The shell of the host does not start.', 'Check the login shell.'],
  'connect-timeout': ['The host does not answer in time.', 'Start it, or check the firewall.'],
  'connect-unreachable': ['No route leads to the host.', 'Check the address and the network.'],
}

const list = (codes: Catalogue): string =>
  Object.entries(codes)
    .map(([code, texts]) => `- \`${code}\`: ${texts.join(' ')}`)
    .join('\n')

/** Renders the last section of docs/errors.md. */
export const problemsSection = (): string => `## Problems of a run
Each refusal and foreseen failure of a cluster command has a stable code. Scripts should test the code, because the text may change. Only JSON has it:

- With \`--output jsonl\`, it is \`result.items[].problems[].code\` in a line of type \`host_finished\`. Use this for a refused \`plan\` too: \`plan -o json\` then prints no object.
- In \`tsplay plan -o json\`, that of a warning is \`warnings[].code\`.
- In \`tsplay status -o json\`, it is \`findings[].code\`, \`notices[].code\` and \`diagnoses[].cause\`.

An unforeseen failure, such as that of a program on a host, has no \`problems\`. In your own tasks, set \`code\` of \`fail\` or \`assert\`.

### Refusals that an option overrides
${list(consentCodes)}

### Other problems
${list(problemCodes)}

### Warnings
${list(warningCodes)}

### Connections
${list(connectionCodes)}
`
