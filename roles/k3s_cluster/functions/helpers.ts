import { pure } from 'tsplay'
import { helperText } from 'tsplay/kit'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import { withNoProxy } from 'tsplay/roles/lib/cluster/no-proxy.js'
import { oneLine, readFlags } from 'tsplay/roles/lib/ownership/k3s/flags.js'

// These functions are public and documented in docs/expressions.md.

export const k3sArgs = pure((args: unknown) => oneLine(helperText('k3sArgs', args)))

export const k3sFlags = pure((args: unknown) => readFlags(helperText('k3sFlags', args)))

export const k3sEnvironment = pure(withNoProxy)

export const k3sUrl = pure((address: unknown, port: unknown) => serverUrl(String(address), String(port)))
