/**
 * The API that playbook and role code imports from `tsplay`. The import resolves to the running program's own copy, because
 * schemas and failures are recognized by their class.
 */
export { z } from 'zod'
export { pure } from '../expression/functions.js'
export { type Control, defineControl } from '../modules/control/control.js'
export { defineFacts } from '../modules/facts/role-facts.js'
export type { ApplyHost, Change, Controller, Module, ProbeHost } from '../modules/kit/module.js'
export { defineModule, ModuleFailure } from '../modules/kit/module.js'
export * as schema from '../modules/kit/schema.js'
export type { Check, CheckInput, Finding, Setting } from './check.js'
