import { helpPage, optionsPage } from '../help.js'

/**
 * Implements `tsplay help [TOPIC]` and `tsplay version`.
 * @returns the page, or the command line that prints it
 */
export function helpRequest([word, topic, ...rest]: readonly string[]): string | string[] {
  if (word === 'version') return ['--version']
  if (topic === 'options') return optionsPage()
  if (topic === undefined || /^(?:-|help$|version$)/.test(topic)) return helpPage()
  return [topic, ...rest, '--help']
}
