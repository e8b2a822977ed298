import { pure } from 'tsplay'
import type { PodSecurity } from 'tsplay/roles/lib/k3s/types.js'

/** Returns the kube-apiserver admission config, which sets the default Pod Security Standard for namespaces. */
export const k3sAdmission = pure(({ k3s_pod_security: given }: { k3s_pod_security: PodSecurity | null }) => {
  const modes = (['enforce', 'audit', 'warn'] as const).flatMap((mode) => [
    [mode, given?.[mode] ?? 'privileged'],
    [`${mode}-version`, given?.version ?? 'latest'],
  ])
  return {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AdmissionConfiguration',
    plugins: [
      {
        name: 'PodSecurity',
        configuration: {
          apiVersion: 'pod-security.admission.config.k8s.io/v1',
          kind: 'PodSecurityConfiguration',
          defaults: Object.fromEntries(modes) as Record<string, string>,
          exemptions: {
            usernames: given?.exempt_users ?? [],
            runtimeClasses: given?.exempt_runtime_classes ?? [],
            namespaces: given?.exempt_namespaces ?? ['kube-system'],
          },
        },
      },
    ],
  }
})
