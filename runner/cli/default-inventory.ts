import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { shellWord } from '../app/masked-arguments.js'
import { readAnsibleSettings } from '../app/options/ansible-settings.js'
import type { AppOptions } from '../app/options/options.js'
import { usage } from '../errors.js'

export const defaultInventory = 'inventory.yaml'

/** Gives a command ./inventory.yaml if nothing names an inventory. `notes` says so. */
export function withDefaultInventory(
  options: AppOptions,
  cwd: string,
): { options: AppOptions; notes: string[] } {
  if (options.inventories.length > 0 || !existsSync(join(cwd, defaultInventory)))
    return { options, notes: [] }
  return { options: { ...options, inventories: [defaultInventory] }, notes: [`Using ./${defaultInventory}`] }
}

/** Returns what a command needs after its name to use this inventory. */
export function inventoryOption(file: string, cwd: string): string {
  const isDefault =
    resolve(cwd, file) === join(cwd, defaultInventory) &&
    !readAnsibleSettings(process.env, cwd).options.inventory
  return isDefault ? '' : ` -i ${shellWord(file)}`
}

export const noInventory = (command: string): Error =>
  usage(
    `no inventory given, and there is no ./${defaultInventory}`,
    `name one with tsplay ${command} -i FILE, or write one with tsplay init`,
  )
