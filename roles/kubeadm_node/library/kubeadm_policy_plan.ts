import { defineModule, z } from 'tsplay'
import { bool, seconds, text } from 'tsplay/kit'
import { enforcerAccount, planEnforcer } from 'tsplay/roles/lib/kubeadm/network-policies.js'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { getObjects } from 'tsplay/roles/lib/kubernetes/client.js'
import { readPolicies } from 'tsplay/roles/lib/kubernetes/network-policies.js'

export const kubeadmPolicyPlan = defineModule({
  name: 'kubeadm_policy_plan',
  doc: {
    summary: 'Decide whether the cluster runs kube-network-policies',
    description:
      'Runs on a server. Returns the objects that must be `present` and `absent`, whether the enforcer then `runs`, and the ' +
      '`risks` for existing policies. Changes nothing.',
    examples: [
      '- kubeadm_policy_plan: { wanted: true, image: example.com/enforcer:v1 }\n  register: planned',
    ],
  },
  args: z.strictObject({
    wanted: bool.nullable().default(null).describe('Without a value, the cluster keeps its choice.'),
    creates: bool.default(false).describe('Whether the run creates the cluster.'),
    image: text.describe('The image of kube-network-policies.'),
    kubectl,
    timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, { wanted, creates, image, kubectl, timeout }) {
    const client = { host, kubectl: kubectlLine(kubectl), timeout }
    const [account] = await getObjects(client, [enforcerAccount])
    const choice = wanted ?? (creates || account !== undefined)
    const unread = { policies: [], hasOurs: false, images: [] }
    return planEnforcer(
      choice,
      image,
      choice || account ? await readPolicies(client) : unread,
      Boolean(account),
    )
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, plan) => ({ ...plan }),
})
