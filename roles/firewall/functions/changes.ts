import { pure } from 'tsplay'
import type { Phrase } from 'tsplay/kit'

/** Describes commands for the plan: those of ufw, or `reload` and `POLICY add|remove RULE` of firewalld.sh. */
export const kubeRuleChanges = pure((tool: 'ufw' | 'firewalld', commands: readonly string[]): Phrase[] =>
  commands.map((subject) => {
    const operation = subject.split(' ')[tool === 'ufw' ? 0 : 1]
    const deletes = operation === 'delete' || operation === 'remove'
    return { action: operation === undefined ? 'change' : deletes ? 'delete' : 'create', verb: tool, subject }
  }),
)
