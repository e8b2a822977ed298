import type { Setting } from './ansible-config.js'

/** The sections and keys in these two sets affect only speed, Python or the terminal, so ignoring them changes no result. */
const sectionsWithoutEffect = new Set(
  'colors galaxy persistent_connection paramiko_connection accelerate selinux'.split(' '),
)
const keysWithoutEffect = new Set(
  `action_warnings agnostic_become_prompt allow_world_readable_tmpfiles any_unparsed_is_failed bin_ansible_callbacks
  cache_plugins callback_result_format command_warnings context control_path control_path_dir cow_selection cowpath debug
  deprecation_warnings devel_warning display_args_to_stdout display_failed_stderr display_ok_hosts display_skipped_hosts editor
  force_color gather_subset gather_timeout home internal_poll_interval inventory_unparsed_warning jinja2_native library_path local_tmp
  localhost_warning max_diff_size module_compression no_target_syslog nocolor nocows pager pipelining poll_interval profile_tasks
  reconnection_retries remote_tmp result_format retries retry_files_save_path scp_if_ssh sftp_batch_mode show_custom_stats
  show_task_path_on_failure stderr_callback strategy_plugins syslog_facility system_warnings transfer_method unparsed_is_failed
  use_persistent_connections usetty`.split(/\s+/),
)

/** Settings that Ansible reads itself when it runs a module or plugin for tsplay. */
const readByAnsible =
  /^(?:module_utils|interpreter_python|inventory_plugins|enable_plugins|cache(?:_plugin|_connection|_timeout|_prefix)?)$/

const [on, off] = [/^(?:true|yes|on|1)$/i, /^(?:false|no|off|0)$/i]
const timingCallbacks = /^(?:(?:ansible\.posix\.)?(?:timer|profile_tasks|profile_roles)[, ]*)*$/

/** Settings that tsplay ignores, each with a pattern for the values that are safe to ignore. */
const harmlessValues: Readonly<Record<string, RegExp>> = {
  callback_enabled: timingCallbacks,
  callback_whitelist: timingCallbacks,
  callbacks_enabled: timingCallbacks,
  error_on_missing_handler: on,
  error_on_undefined_vars: on,
  fact_caching: /^(?:ansible\.builtin\.)?(?:memory|jsonfile)$/,
  force_valid_group_names: /^(?:never|ignore|false)$/i,
  host_pattern_mismatch: /^(?:warning|ignore)$/,
  inject_facts_as_vars: on,
  jinja2_extensions: /^(?:jinja2\.ext\.(?:do|loopcontrols|with_|autoescape)[, ]*)*$/,
  keep_remote_files: off,
  retry_files_enabled: off,
  // These callbacks produce output for humans. Others, such as json, are parsed by programs.
  stdout_callback:
    /^(?:\w+\.\w+\.)?(?:default|yaml|debug|dense|minimal|oneline|skippy|unixy|actionable|selective)$/,
  verbosity: off,
}

/** Whether tsplay can ignore a setting without a warning. */
export const isHarmless = ({ section, key, value }: Pick<Setting, 'section' | 'key' | 'value'>): boolean =>
  Object.hasOwn(harmlessValues, key)
    ? harmlessValues[key]!.test(value.replace(/\s#.*/, '').trim())
    : sectionsWithoutEffect.has(section) || keysWithoutEffect.has(key) || readByAnsible.test(key)

/** Further environment variables that affect results, without the `ANSIBLE_` prefix. */
const resultAffectingVars =
  /^(?:BECOME_(?:EXE|FLAGS|ALLOW_SAME_USER)|CALLBACK_PLUGINS|NO_LOG|TASK_TIMEOUT|FACTS_MODULES|NULL_REPRESENTATION|PLAYBOOK_VARS_ROOT|VAULT_ID_MATCH|YAML_FILENAME_EXT|DUPLICATE_YAML_DICT_KEY)$/

/** Environment variables whose names differ from the names of their settings. */
const keysOfVariables: Readonly<Record<string, string>> = {
  CACHE_PLUGIN: 'fact_caching',
  INJECT_FACT_VARS: 'inject_facts_as_vars',
  TRANSFORM_INVALID_GROUP_CHARS: 'force_valid_group_names',
}

/** Returns the `ANSIBLE_…` variables that would affect an Ansible run but that tsplay ignores. */
export function ignoredVariables(env: NodeJS.ProcessEnv): string[] {
  return Object.keys(env).filter((variable) => {
    const [, name = ''] = /^ANSIBLE_(\w+)$/.exec(variable) ?? []
    const setting = { section: '', key: keysOfVariables[name] ?? name.toLowerCase(), value: env[variable]! }
    return (
      setting.value !== '' &&
      (resultAffectingVars.test(name) || (Object.hasOwn(harmlessValues, setting.key) && !isHarmless(setting)))
    )
  })
}
