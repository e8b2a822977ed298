export const object = (
  apiVersion: string,
  kind: string,
  name: string,
  fields: object = {},
  metadata: object = {},
) => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...fields,
})

export const map = (name: string, value = '1', metadata: object = {}) =>
  object('v1', 'ConfigMap', name, { data: { value } }, metadata)

/** No class provisions it, so the API refuses a new size. */
export const claim = (name: string, storage = '1Mi', metadata: object = {}) =>
  object(
    'v1',
    'PersistentVolumeClaim',
    name,
    { spec: { storageClassName: '', accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } },
    metadata,
  )

/** Its kind has no namespace, which its name does not tell. */
export const driver = (name: string, metadata: object = {}) =>
  object('storage.k8s.io/v1', 'CSIDriver', name, { spec: { attachRequired: false } }, metadata)

/** No node runs its pods. */
export const workload = (kind: string, name: string, spec: object = {}, app = name) =>
  object('apps/v1', kind, name, {
    spec: {
      replicas: 0,
      selector: { matchLabels: { app } },
      template: {
        metadata: { labels: { app } },
        spec: { nodeSelector: { none: 'x' }, containers: [{ name: 'app', image: 'none' }] },
      },
      ...spec,
    },
  })

/** A StatefulSet that owns its claim `data-NAME-0`. */
export const database = (name: string, replicas = 1) =>
  workload('StatefulSet', name, {
    replicas,
    persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete', whenScaled: 'Delete' },
    volumeClaimTemplates: [claim('data')],
  })

export const crd = (kind: string, scope = 'Namespaced') =>
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${kind.toLowerCase()}s.lab.example`, {
    spec: {
      group: 'lab.example',
      scope,
      names: { kind, plural: `${kind.toLowerCase()}s` },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        },
      ],
    },
  })

export const custom = (kind: string, name: string) => object('lab.example/v1', kind, name)

/** An object that only `withController` lets go. */
export const finalized = (kind: string, name: string) =>
  object('lab.example/v1', kind, name, {}, { finalizers: ['lab.example/cleanup'] })

/** Each run of Helm leaves one more ConfigMap with the label `hook=NAME`. */
export const hook = (name: string) =>
  map(`${name}-RANDOM`, '1', {
    labels: { hook: name },
    annotations: { 'helm.sh/hook': 'pre-install,pre-upgrade' },
  })

/** No node runs it. */
export const idlePod = {
  restartPolicy: 'Never',
  nodeSelector: { none: 'x' },
  containers: [{ name: 'app', image: 'none' }],
}

/** It completes without a pod, and is deleted at once. */
export const expiringJob = (name: string, value = '1', spec: object = {}) =>
  object(
    'batch/v1',
    'Job',
    name,
    { spec: { completions: 0, ttlSecondsAfterFinished: 0, template: { spec: idlePod }, ...spec } },
    { labels: { value } },
  )

/** It has no rules, so nothing calls it. */
export const webhook = (name: string, ca: string, value = '1') =>
  object(
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    name,
    {
      webhooks: [
        {
          name: 'check.lab.example',
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
          clientConfig: { url: 'https://127.0.0.1:1', caBundle: btoa(ca) },
        },
      ],
    },
    { labels: { value } },
  )
