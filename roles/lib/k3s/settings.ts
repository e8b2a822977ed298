export interface Given {
  readonly release: string | null
  /** The release URL, if the controller got a 404 for it. */
  readonly missing_at: string | null
  /** The file names in `k3s_files`. */
  readonly files: readonly string[]
}

export function settingsProblems({ release, missing_at, files }: Given): readonly string[] {
  return [
    ...files
      .filter((name) => !/^[A-Za-z0-9_][A-Za-z0-9._-]*$/.test(name))
      .map(
        (name) =>
          `files: '${name}' in k3s_files is not a file name: use letters, digits, dots, hyphens and underscores`,
      ),
    ...(release === null || /^v1\.\d+\.\d+(-[a-z0-9.]+)?\+k3s\d+(-[a-z0-9.]+)?$/.test(release)
      ? []
      : [`release: '${release}' is not a k3s version, such as v1.37.4+k3s1`]),
    ...(missing_at === null ? [] : [`release: there is no ${release} at ${missing_at}`]),
  ]
}

const installerVariables: Readonly<Record<string, string>> = {
  INSTALL_K3S_VERSION: 'k3s_version',
  INSTALL_K3S_CHANNEL: 'k3s_channel',
  INSTALL_K3S_CHANNEL_URL: 'k3s_channel_url',
  INSTALL_K3S_BIN_DIR: 'k3s_bin_dir',
  INSTALL_K3S_SYSTEMD_DIR: 'systemd_dir',
  INSTALL_K3S_EXEC: 'extra_server_args and extra_agent_args',
  GITHUB_URL: 'k3s_mirror',
}

/** Returns a problem for each variable of k3s's installer, which tsplay does not run. */
export function installerProblems(names: readonly string[]): readonly string[] {
  return names
    .filter(
      (name) => /^(INSTALL_K3S_|GITHUB_URL$|ARCH$)/.test(name) && name !== 'INSTALL_K3S_SKIP_SELINUX_RPM',
    )
    .map((name) => {
      const replacement = installerVariables[name]
      const advice = replacement === undefined ? 'delete it' : `use ${replacement} instead`
      return `release: ${name} in extra_install_envs is for k3s's installer, which tsplay does not run: ${advice}`
    })
}
