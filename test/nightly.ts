/** True in `npm run test:all`. Lab files that CI runs then add their slow cases, and more shells and hosts. */
export const isNightly = process.env.TSPLAY_NIGHTLY === '1'

/** Lab files that `npm run test:all` runs, and CI does not. */
export const nightlyTests = [
  // They test the lab and the frozen stand-in, not the product.
  'test/lab/k3s/standin.test.ts',
  'test/lab/own/*.test.ts',
  // It installs dnf and containerd. The unit tests of preflight and of containerd's settings cover the decisions.
  'test/lab/roles/likenesses.test.ts',
  // It builds the program again. e2e/cli.test.ts installs the same package from a tarball.
  'test/e2e/git-install.test.ts',
  // Faults during operations. CI runs the same playbooks in life/life.test.ts, and in operations, scale and upgrade of roles/.
  'test/lab/life/faults.test.ts',
  'test/lab/roles/{recovery,remove}.test.ts',
  // Variants of cluster.yaml that each need a cluster of their own. CI has their decisions in test/unit/roles/.
  'test/lab/roles/{cluster-kinds,database,firewall,inventories,joining,runtimes,shipped}.test.ts',
]
