import { defineModule, z } from 'tsplay'
import { seconds, text } from 'tsplay/kit'
import { create } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { list } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { askKubelets, questionsArgument } from 'tsplay/roles/lib/status/verify/kubelets.js'
import { hasDoneItsPart } from 'tsplay/roles/lib/status/verify/report.js'

export const kubeVerifyPods = defineModule({
  name: 'kube_verify_pods',
  doc: {
    summary: 'Run a stage of the test of a cluster',
    description:
      'Runs on a server. Creates the objects, waits for their pods, and asks the kubelets. Returns `pods`, `services` ' +
      'and `answers`, also if a pod is late. Reports no change.',
    examples: [
      '- kube_verify_pods: { stage: servers, namespace: verify, objects: "<%= plan.objects %>", kubectl: <%= kube_kubectl %> }',
    ],
  },
  args: z.strictObject({
    stage: z.enum(['servers', 'clients']).describe('The stage, as for `kube_verify`.'),
    namespace: text.describe('Namespace of the test.'),
    objects: z.array(z.looseObject({})).describe('The objects to create.'),
    questions: questionsArgument,
    wait: seconds.default(120).describe('How long to wait for the pods, in seconds.'),
    ...apiArgs,
  }),
  probe: async () => ({}),
  diff: ({ stage }) => ({ summary: [`run the ${stage} of the test`], data: undefined }),
  async apply(host, args) {
    const { stage, namespace, objects } = args
    const client = clientFor(host, args)
    // A new namespace gets its service account after a moment.
    if (objects.length > 0)
      await poll(
        host,
        { wait_timeout: args.timeout / 2, wait_sleep: 2 },
        () => create(client, objects, 'apply'),
        Boolean,
      )
    const pods = await poll(
      host,
      { wait_timeout: args.wait, wait_sleep: 2 },
      () => list(client, 'pods', { namespace }),
      (found) => found.every((pod) => hasDoneItsPart(pod, stage)),
    )
    const services = await list(client, 'services', { namespace })
    return { pods, services, answers: await askKubelets(client, namespace, args.questions), changed: false }
  },
})
