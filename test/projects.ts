/** The vitest projects that run scenarios in a lab of their own. `npm run test:NAME` runs each. */
export const scenarioProjects = {
  real: 'test/real/k3s.test.ts',
  kubeadm: 'test/real/kubeadm/kubeadm.test.ts',
  network: 'test/real/network/network.test.ts',
  machines: 'test/real/machines/machines.test.ts',
  vm: 'test/real/vm/vm.test.ts',
}

/** The vitest projects that compare generated cases with Ansible or with earlier releases. */
export const comparisonProjects = {
  differential: 'test/differential/projects.test.ts',
  keywords: 'test/differential/keywords/keywords.test.ts',
  templates: 'test/differential/templates/templates.test.ts',
  modules: 'test/differential/modules/modules.test.ts',
  releases: 'test/differential/releases/releases.test.ts',
}

/** The arguments of `npm run test:NAME --`, which test/run.ts passes on. */
export const testArguments: string[] = JSON.parse(process.env.TSPLAY_TEST_ARGUMENTS ?? '[]')
