import { k3sFirewallPlanModule } from '../k3s/firewall-plan.js'
import { k3sAddonsPlanModule } from '../k3s/k3s-addons-plan.js'
import { k3sCaChangesModule, k3sServiceKeyModule } from '../k3s/k3s-ca.js'
import { k3sCertificatesModule } from '../k3s/k3s-certificates.js'
import { k3sDrainCheckModule } from '../k3s/k3s-drain-check.js'
import { k3sEncryptionPlanModule } from '../k3s/k3s-encryption-plan.js'
import { k3sExpiredBackupsModule } from '../k3s/k3s-expired-backups.js'
import { k3sKubeconfigModule } from '../k3s/k3s-kubeconfig.js'
import { k3sNodeChangesModule } from '../k3s/k3s-node-changes.js'
import { k3sReleaseFilesModule } from '../k3s/k3s-release-files.js'
import { k3sRemovalPlanModule } from '../k3s/k3s-removal-plan.js'
import { k3sRemovalReportModule } from '../k3s/k3s-removal-report.js'
import { k3sRollbackCheckModule } from '../k3s/k3s-rollback-check.js'
import { k3sRuntimeCheckModule } from '../k3s/k3s-runtime-check.js'
import { k3sScalePlanModule } from '../k3s/k3s-scale-plan.js'
import { k3sS3RequestModule, k3sSnapshotsModule } from '../k3s/k3s-snapshots.js'
import { k3sSpareHostsModule } from '../k3s/k3s-spare-hosts.js'
import { k3sStatusModule } from '../k3s/k3s-status.js'
import { k3sUnusedVariablesModule } from '../k3s/k3s-unused-variables.js'
import { k3sUpgradeCheckModule } from '../k3s/k3s-upgrade-check.js'
import { k3sNodeNetworkModule } from '../k3s/node-network.js'
import { k3sPreflightModule } from '../k3s/preflight.js'
import { k3sPreflightTargetsModule } from '../k3s/preflight-targets.js'
import { k3sSelinuxRepositoryModule } from '../k3s/selinux-repository.js'
import { k3sVerifyModule } from '../k3s/verify.js'
import { addHostModule } from './add-host.js'
import { assertModule } from './assert.js'
import type { ControlModule } from './control.js'
import { debugModule } from './debug.js'
import { failModule } from './fail.js'
import { groupByModule } from './group-by.js'
import { includeVarsModule } from './include-vars.js'
import { pauseModule } from './pause.js'
import { setFactModule } from './set-fact.js'
import { setStatsModule } from './set-stats.js'
import { validateArgumentSpecModule } from './validate-argument-spec.js'

/** The modules that work on the controller, by name. Those of k3s decide about clusters (`runner/k3s/`). Add one by adding it here. */
export const controlModules: Readonly<Record<string, ControlModule>> = {
  add_host: addHostModule,
  assert: assertModule,
  debug: debugModule,
  fail: failModule,
  group_by: groupByModule,
  include_vars: includeVarsModule,
  k3s_addons_plan: k3sAddonsPlanModule,
  k3s_ca_changes: k3sCaChangesModule,
  k3s_certificates: k3sCertificatesModule,
  k3s_encryption_plan: k3sEncryptionPlanModule,
  k3s_expired_backups: k3sExpiredBackupsModule,
  k3s_firewall_plan: k3sFirewallPlanModule,
  k3s_kubeconfig: k3sKubeconfigModule,
  k3s_node_changes: k3sNodeChangesModule,
  k3s_node_network: k3sNodeNetworkModule,
  k3s_preflight: k3sPreflightModule,
  k3s_preflight_targets: k3sPreflightTargetsModule,
  k3s_release_files: k3sReleaseFilesModule,
  k3s_removal_plan: k3sRemovalPlanModule,
  k3s_removal_report: k3sRemovalReportModule,
  k3s_rollback_check: k3sRollbackCheckModule,
  k3s_runtime_check: k3sRuntimeCheckModule,
  k3s_s3_request: k3sS3RequestModule,
  k3s_drain_check: k3sDrainCheckModule,
  k3s_spare_hosts: k3sSpareHostsModule,
  k3s_scale_plan: k3sScalePlanModule,
  k3s_selinux_repository: k3sSelinuxRepositoryModule,
  k3s_service_key: k3sServiceKeyModule,
  k3s_snapshots: k3sSnapshotsModule,
  k3s_status: k3sStatusModule,
  k3s_unused_variables: k3sUnusedVariablesModule,
  k3s_upgrade_check: k3sUpgradeCheckModule,
  k3s_verify: k3sVerifyModule,
  pause: pauseModule,
  set_fact: setFactModule,
  set_stats: setStatsModule,
  validate_argument_spec: validateArgumentSpecModule,
}

export const findControl = (name: string): ControlModule | undefined =>
  Object.hasOwn(controlModules, name) ? controlModules[name] : undefined
