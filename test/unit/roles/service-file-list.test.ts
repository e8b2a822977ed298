import { describe, expect, it } from 'vitest'
import { onEach } from './variables.js'

describe('the service files', () => {
  const host = {
    k3s_openrc: false,
    k3s_unit: 'k3s',
    systemd_dir: '/units',
    k3s_env_file: '/units/k3s.env',
    k3s_config_dir: '/etc/k',
    k3s_registration_file: '00.yaml',
    kube_is_server: true,
    k3s_pod_security: null,
    k3s_admission_file: '/etc/k/psa.yaml',
    k3s_files: {},
    k3s_files_dir: '/etc/k/files',
  }
  const files = (given: object) =>
    (
      onEach(['k3s_service'], { a: { vars: { ...host, ...given }, magic: {} } }, 'k3s_service_files').a as {
        dest: string
      }[]
    ).map(({ dest }) => dest)
  const common = ['/units/k3s.env', '/etc/k/config.yaml.d/00.yaml']

  it('depend on the init system', () => {
    expect(files({})).toEqual(['/units/k3s.service', ...common])
    expect(files({ k3s_openrc: true })).toEqual(['/etc/init.d/k3s', '/etc/logrotate.d/k3s', ...common])
  })

  it('include k3s_files, and the admission configuration on servers only', () => {
    const given = { k3s_pod_security: {}, k3s_files: { 'audit.yaml': 'a' } }
    expect(files(given)).toEqual([
      '/units/k3s.service',
      ...common,
      '/etc/k/psa.yaml',
      '/etc/k/files/audit.yaml',
    ])
    expect(files({ ...given, kube_is_server: false })).not.toContain('/etc/k/psa.yaml')
  })
})
