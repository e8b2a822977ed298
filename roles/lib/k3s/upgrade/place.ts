import { type Reason, wrongSetting } from 'tsplay/kit'

export interface Place {
  readonly name: string
  /** Whether the inventory lists the host as a server. */
  readonly server: boolean
  readonly running: boolean
  /** Whether `with-node-id` is set. */
  readonly nodeId: boolean
}

/** Returns the reasons why a host cannot be matched with its node. */
export const placeProblems = ({ name, server, nodeId }: Place): Reason[] =>
  nodeId
    ? [
        wrongSetting(
          { setting: `${server ? 'server' : 'agent'}_config_yaml`, path: ['with-node-id'] },
          `with-node-id of ${name} is not supported, because the name of the node is not known before it joins`,
          'Use node-name instead',
        ),
      ]
    : []
