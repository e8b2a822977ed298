import { checkConfigFindings } from 'tsplay/roles/k3s_distribution/lib/check-config.js'
import { installerWarnings, settingsProblems } from 'tsplay/roles/k3s_distribution/lib/settings.js'
import { kubePreflightModule } from 'tsplay/roles/preflight/library/kube_preflight.js'
import { formerModule } from '../lib/former-module.js'

interface LegacyArgs {
  readonly check_config?: string
  readonly installer_variables?: readonly string[]
  readonly problems?: readonly string[]
  readonly host: { readonly facts: { readonly k3s: object } }
  readonly cluster: {
    readonly release: string | null
    readonly missing_at?: string | null
    readonly files?: readonly string[]
  }
}

export const former = formerModule(
  'k3s_preflight',
  kubePreflightModule,
  ({ check_config = '', installer_variables = [], problems = [], host, cluster, ...rest }: LegacyArgs) => {
    const { missing_at = null, files = [], ...plan } = cluster
    return {
      ...rest,
      host: { ...host, installed: host.facts.k3s },
      cluster: { ...plan, distribution: 'k3s' },
      problems: [...problems, ...settingsProblems({ release: plan.release, missing_at, files })],
      warnings: [...installerWarnings(installer_variables), ...checkConfigFindings(check_config)],
    }
  },
)
