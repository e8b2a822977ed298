export const storageDir = '/var/lib/rancher/k3s/storage'

/** Returns a PV as local-path writes it. The claim is `NAMESPACE/NAME`. */
export function provisionedVolume(
  claim: string,
  node: string,
  { uid = `uid-${claim.split('/')[1]}`, parent = storageDir, type = 'local' } = {},
) {
  const [namespace, name] = claim.split('/') as [string, string]
  const path = `${parent}/pvc-${name}_${namespace}_${name}`
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }]
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume' as const,
    metadata: {
      name: `pvc-${name}`,
      annotations: {
        'local.path.provisioner/selected-node': node,
        'pv.kubernetes.io/provisioned-by': 'rancher.io/local-path',
      },
    },
    spec: {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      ...(type === 'local' ? { local: { path } } : { hostPath: { path, type: 'DirectoryOrCreate' } }),
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      persistentVolumeReclaimPolicy: 'Delete',
      storageClassName: 'local-path',
    },
  }
}

export function claimFor(claim: string) {
  const [namespace, name] = claim.split('/') as [string, string]
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim' as const,
    metadata: { name, namespace },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'local-path',
      resources: { requests: { storage: '1Gi' } },
    },
  }
}
