/** Lab tests that `npm run test:all` runs, and CI does not. */
export const nightlyTests = [
  // They test the lab and the frozen stand-in, not the product.
  'test/lab/k3s/standin.test.ts',
  'test/lab/own/*.test.ts',
  // The steps of `npm run test:real` on the stand-in. roles/operations.test.ts and roles/upgrade.test.ts run the same playbooks.
  'test/lab/roles/recovery.test.ts',
  // It installs dnf and containerd. The unit tests of preflight and of containerd's settings cover the decisions.
  'test/lab/roles/likenesses.test.ts',
  // It builds the program again. e2e/cli.test.ts installs the same package from a tarball.
  'test/e2e/git-install.test.ts',
]
