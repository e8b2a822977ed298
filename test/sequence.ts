import { BaseSequencer, type TestSpecification } from 'vitest/node'

const inFolder = (folder: string, names: string): string[] =>
  names.split(' ').map((name) => `/test/${folder}/${name}.test.ts`)

/** The slow files, roughly longest first. They are listed here because a fresh clone has no recorded durations. */
const slowTests = [
  ...inFolder('nightly', 'life/faults k3s/standin roles/operations clusters/random clusters/broken'),
  ...inFolder('nightly/roles', 'recovery remove runtimes'),
  ...inFolder('lab/clusters', 'losses-quorum losses-restore'),
  ...inFolder('e2e', 'transcripts'),
  ...inFolder('lab', 'life/life guards/guards'),
  ...inFolder('lab/roles', 'operations upgrade ownership adoption scale'),
  ...inFolder('lab/clusters', 'apply in-use two-clusters random'),
  ...inFolder('nightly/advice', 'advice'),
  ...inFolder('nightly', 'tutorial'),
  ...inFolder('lab/modules', 'cases'),
  ...inFolder('lab/roles', 'plan addons earlier-playbooks earlier-roles'),
  ...inFolder('lab', 'clusters/one-server'),
  ...inFolder('e2e', 'cli'),
  ...inFolder(
    'lab',
    'secrets/outputs clusters/failures modules/faults modules/hostile engine/claim engine/faults',
  ),
  ...inFolder('integration/roles/kubernetes', 'objects/charts objects/manifests'),
  ...inFolder('integration', 'roles/single-copies python/differential roles/kubernetes/api-server'),
  ...inFolder('integration', 'roles/kubernetes/helm roles/kubernetes/same python/run'),
  ...inFolder('processes', 'playbook/planted-mistakes modules/cases roles/reset roles/shards'),
  ...inFolder('unit', 'roles/deferred'),
]

/** Starts the slow files first, so that all workers finish at about the same time. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const position = slowTests.findIndex((path) => moduleId.endsWith(path))
      return position < 0 ? slowTests.length : position
    }
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}
