/**
 * Slow unit tests: they run other programs (tsplay, shells, sshd, git, npm, pip), load the bundled roles many times, or use
 * deliberately large inputs. They form a separate vitest project, which test/run.ts runs while no lab is up.
 */
export const processTests = [
  'cli/process.test.ts',
  'cli/vault.test.ts',
  'compatibility.test.ts',
  'docs/sbom.test.ts',
  'docs/troubleshoot.test.ts',
  'engine/delegated-tasks.test.ts',
  'engine/host/hosts.test.ts',
  'engine/play/resume.test.ts',
  'engine/task/async.test.ts',
  'expression/jinja/library.test.ts',
  'expression/untrusted.test.ts',
  'kubernetes/pod-disk.test.ts',
  'lab-k3s/build.test.ts',
  'library/last-release.test.ts',
  'limits.test.ts',
  'modules/cases.test.ts',
  'modules/commands/async/**',
  'modules/disks/images.test.ts',
  'modules/files/*.test.ts',
  'modules/hostile.test.ts',
  'modules/kit/batched-query.test.ts',
  'roles/inventory/download.test.ts',
  'roles/kubeadm/inventories.test.ts',
  'roles/kubernetes/collection.test.ts',
  'modules/network/{drained,uri}.test.ts',
  'modules/packages/{pip,tools}.test.ts',
  'modules/system/{swap,tools}.test.ts',
  'plan/{keywords,planted-mistakes}.test.ts',
  'report/files.test.ts',
  'roles/{command-line,flags,images,inventories,node-prep,remove-scripts,reset,restore,runtimes,shards}.test.ts',
  'schema/schema.test.ts',
  'secrets/every-byte.test.ts',
  'transport/session/**',
  'transport/ssh/config/configurations.test.ts',
  'transport/ssh/keys/certificate.test.ts',
  'transport/ssh/logins.test.ts',
  'transport/ssh/patches/login.test.ts',
  'transport/ssh/transport.test.ts',
].map((name) => `test/unit/${name}`)

/** Tests against a real Kubernetes API server or a real ansible-core. CI runs them after `npm test`, also while no lab is up. */
export const integrationTests = [
  'kubernetes/run.test.ts',
  'roles/kubernetes/{api-server,helm,objects,probes,same,volumes,workloads}.test.ts',
  'python/**',
].map((name) => `test/unit/${name}`)
