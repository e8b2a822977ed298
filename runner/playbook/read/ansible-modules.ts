/**
 * Ansible modules that tsplay does not have and whose names resemble a tsplay module. They are listed so that they are not
 * reported as typos. Other missing modules need no entry, because they never get a suggestion.
 */
const otherModules: ReadonlySet<string> = new Set(
  (
    'acme_certificate archive asa_command at ce_command ce_reboot cli_command cnos_command copr ' +
    'cs_template ec2_snapshot ecs_certificate ecs_service_facts efs_info enos_command eos_command ' +
    'exos_command gce_snapshot get_certificate icx_command ios_command iosxr_command junos_command ' +
    'k8s_cluster_info k8s_facts k8s_log k8s_taint layman mail nos_command nso_verify ' +
    'nxos_command nxos_snapshot one_template onyx_command os_port ovirt_cluster_info ' +
    'ovirt_storage_connection pipx pnpm rds_snapshot rhsm_repository slxos_command snap sros_command ' +
    'statsd ucs_timezone vertica_facts vmware_cluster_info voss_command vyos_command win_command ' +
    'win_file win_hostname win_lineinfile win_psrepository win_tempfile win_template win_timezone ' +
    'win_wait_for x509_certificate zypper_repository_info'
  ).split(' '),
)

export const isOtherModule = (name: string): boolean => otherModules.has(name)
