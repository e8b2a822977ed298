import { expect, it } from 'vitest'
import { objectChanges } from '../../../../roles/lib/plan/objects.js'
import type { PlannedObject } from '../../../../roles/lib/plan/summary.js'
import { localController, runModule } from '../../../support/cases.js'
import { findModule } from '../../../support/library.js'
import { localHost } from '../../../support/local-host.js'

it.each([
  [false, 'unknown', 'apply Namespace shop'],
  [true, 'create', 'create Namespace shop'],
])(
  'without a record, and with a new cluster (%s), an object is planned as %s',
  async (isNew, action, text) => {
    const { fields } = await runModule(
      findModule('kube_objects')!,
      { record: null, namespaces: { shop: {} }, creates_cluster: isNew },
      { host: localHost(['sh']), controller: localController('.') },
      false,
    )
    // The API has answered the survey, and has gone down since.
    expect(objectChanges(fields.objects as PlannedObject[], true)).toMatchObject([{ action, text }])
    expect(JSON.stringify(fields.notes).includes('unknown which objects')).toBe(!isNew)
  },
)
