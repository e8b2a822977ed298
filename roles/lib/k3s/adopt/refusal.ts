import { optionText, toYaml } from 'tsplay/kit'
import { endpointOf } from '../../cluster/address.js'
import { isMasked } from '../../ownership/k3s/secrets.js'
import type { Effective } from '../../ownership/k3s/settings.js'
import { type SettingChange, showValue } from '../installation-changes.js'
import { lostSettings, otherLosses, type Takeover } from './losses.js'
import { inventoryVariables } from './variables.js'

const withPlaceholder = (value: unknown): unknown =>
  Array.isArray(value) ? value.map(withPlaceholder) : isMasked(value) ? 'SECRET' : value

function missingLines(losses: readonly SettingChange[], isServer: boolean): string[] {
  const previousValues = (kind: SettingChange['kind']) =>
    Object.fromEntries(
      losses
        .filter((each) => each.kind === kind && each.before !== undefined && each.name !== 'server')
        .map(({ name, before }) => [name, withPlaceholder(before)]),
    )
  const endpoint = endpointOf(String(losses.find(({ name }) => name === 'server')?.before))
  const variables = {
    ...(endpoint && { api_endpoint: endpoint.host, api_port: endpoint.port }),
    ...inventoryVariables(
      { settings: previousValues('setting'), environment: previousValues('variable') } as Effective,
      isServer,
    ),
  }
  return Object.keys(variables).length === 0 ? [] : toYaml(variables).split('\n')
}

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`)

/** Returns one line per lost setting and the error message that rejects the run, or null if nothing is lost. */
export function describeLosses(
  host: string,
  takeover: Takeover,
): { losses: string[]; refusal: string } | null {
  const { managed, role } = takeover.actual
  const settings = lostSettings(takeover)
  const losses = [
    ...settings.map(({ name, before, after }) => `${name}: ${showValue(before)} → ${showValue(after)}`),
    ...otherLosses(takeover),
  ]
  if (losses.length === 0) return null
  const lines = missingLines(settings, role === 'server')
  const refusal = [
    managed
      ? `with these changes, ${host} would start as another server, or with an empty datastore:`
      : `tsplay did not configure ${host}, and this run would lose or change its settings:`,
    ...indented(losses),
    ...(lines.length > 0
      ? ['To keep them, add to the inventory, for the host or its group:', ...indented(lines)]
      : []),
    ...(managed ? [] : ['`tsplay init --from SERVER` writes an inventory with the settings of all nodes.']),
    `Nothing was changed. To accept the loss, add ${optionText('discard_settings')}`,
  ].join('\n')
  return { losses, refusal }
}
