import type { KubeObject } from '../kubernetes/manifest.js'
import { labelsOf } from '../objects/kinds.js'
import { jobName } from '../objects/state/jobs.js'

const chartLabel = 'helmcharts.helm.cattle.io/chart'

/** The labels of the pods that k3s brings, in kube-system. */
const packagedLabels: Readonly<Record<string, RegExp>> = {
  'k8s-app': /^(kube-dns|metrics-server)$/,
  app: /^local-path-provisioner$/,
  [chartLabel]: /^(traefik|traefik-crd|gateway-api-crd)$/,
  'svccontroller.k3s.cattle.io/svcname': /./,
}

const isPackaged = (pod: KubeObject): boolean =>
  Object.entries(labelsOf(pod)).some(([name, value = '']) => packagedLabels[name]?.test(value))

const phaseOf = (pod: KubeObject): string => Object(pod.status).phase

export interface FirstPods {
  /** The packaged pods that have no sandbox, so that no container of theirs has started. */
  readonly waiting: readonly string[]
  /** Those of them that the kubelet should try now. */
  readonly due: readonly string[]
}

/** Judges the pods of kube-system on new nodes. Traefik's Job would fail and back off before the Jobs of its CRDs have finished. */
export function firstPods(pods: readonly KubeObject[], nodes: readonly string[]): FirstPods {
  const waiting = pods.filter(
    (pod) =>
      isPackaged(pod) &&
      nodes.includes(Object(pod.spec).nodeName) &&
      phaseOf(pod) === 'Pending' &&
      !Object(pod.status).podIP &&
      !pod.metadata.deletionTimestamp,
  )
  const lacksCrds = pods.some(
    (pod) =>
      /^(traefik|gateway-api)-crd$/.test(labelsOf(pod)[chartLabel] ?? '') &&
      ['Pending', 'Running'].includes(phaseOf(pod)),
  )
  const due = waiting.filter((pod) => !lacksCrds || labelsOf(pod)[chartLabel] !== 'traefik')
  const namesOf = (some: readonly KubeObject[]) => some.map(({ metadata }) => metadata.name)
  return { waiting: namesOf(waiting), due: namesOf(due) }
}

/** Returns the charts whose Job has no pod on a node yet. In a new cluster, the controllers start seconds after the API. */
export const unstartedCharts = (podsAndJobs: readonly KubeObject[], charts: readonly string[]): string[] =>
  charts.filter(
    (chart) =>
      !podsAndJobs.some(
        (each) =>
          (labelsOf(each)[chartLabel] === chart && Object(each.spec).nodeName) ||
          (each.metadata.name === jobName(chart) && Object(each.status).succeeded),
      ),
  )
