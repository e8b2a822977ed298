import { type defineControl, ModuleFailure, z } from 'tsplay'

type Module = ReturnType<typeof defineControl>

/** Defines an alias for a renamed module. `convert` maps the old arguments to the current ones. */
export function formerModule<Former = object>(
  name: string,
  module: Module,
  convert: (args: Former) => unknown = (args) => args,
): Module {
  return {
    ...module,
    name,
    doc: { summary: `Former name of ${module.name}`, examples: [] },
    args: z.looseObject({}),
    run(args, control) {
      const parsed = module.args.safeParse(convert(args as Former))
      if (!parsed.success) throw new ModuleFailure(z.prettifyError(parsed.error)).coded('wrong-option')
      return module.run(parsed.data, control)
    },
  }
}
