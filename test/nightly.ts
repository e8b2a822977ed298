/** True in `npm run test:all`, where the lab tests add slow cases, more shells and more hosts to those that CI runs. */
export const isNightly = process.env.TSPLAY_NIGHTLY === '1'

/** The test files that run in `npm run test:all` but not in CI. */
export const nightlyTests = [
  // These test the lab and the frozen stand-in, not the product.
  'test/lab/k3s/standin.test.ts',
  'test/lab/own/*.test.ts',
  // Installs dnf and containerd. Unit tests cover the logic of the preflight checks and the containerd settings.
  'test/lab/roles/likenesses.test.ts',
  // Rebuilds the program. e2e/cli.test.ts installs the same package from a tarball.
  'test/e2e/git-install.test.ts',
  // Compresses Node.js, and creates one more cluster.
  'test/e2e/archive.test.ts',
  // Inject faults during operations. CI runs the same playbooks in life/life.test.ts and roles/{operations,scale,upgrade}.test.ts.
  'test/lab/life/faults.test.ts',
  'test/lab/roles/{recovery,remove}.test.ts',
  // Each runs every operation once more. CI compares the plan of cluster.yaml with the restarts in roles/plan.test.ts.
  'test/lab/clusters/{plans,examples,commands,questions}.test.ts',
  // Installs and starts database servers, which no shipped playbook needs.
  'test/lab/modules/databases.test.ts',
  // Each installs a large package. Unit tests cover the settings of containerd, and the real kubeadm cluster of CI runs it.
  'test/lab/roles/hosts/containerd.test.ts',
  'test/lab/modules/firewalld.test.ts',
  // Needs a cluster without encryption. CI rotates the key in life/life.test.ts.
  'test/lab/clusters/encryption.test.ts',
  // A variant of upgrade.yaml. CI covers its logic in test/unit/roles/lib/upgrade.test.ts.
  'test/lab/upgrade/cgroup-v1.test.ts',
  // Variants of cluster.yaml that each need a separate cluster. CI covers their logic in test/unit/roles/.
  'test/lab/roles/{cluster-kinds,database,firewall,inventories,joining,runtimes,shipped}.test.ts',
]
