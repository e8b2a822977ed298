import { expect, it } from 'vitest'
import { bad, files, inventoryWith, sh, useCluster } from '../../lab/clusters/rollback.js'
import { failures, play, playWatched } from '../../lab/roles/play.js'

const { firstFiles } = useCluster()

it('the run after a killed one rolls back', async () => {
  const controller = new AbortController()
  await playWatched(inventoryWith(bad), 'cluster', [], {
    abort: controller.signal,
    stop: controller.signal,
    onEvent: (event) =>
      event.type === 'task_started' &&
      event.task.name === 'Read the errors from the k3s log' &&
      controller.abort(),
  })
  expect(await files()).not.toBe(firstFiles())
  expect(failures(await play(inventoryWith(bad), 'cluster'))).toContain('the node works again')
})

it('cluster_rollback=false keeps the failed state, which a corrected inventory repairs', async () => {
  const played = await play(
    inventoryWith({ ...bad, k3s_files: {} }),
    'cluster',
    '-e',
    'cluster_rollback=false',
  )
  expect(failures(played)).toContain('The failed state was kept')
  expect(await sh('server-1', 'cat /etc/systemd/system/k3s.service')).toContain('--no-such-flag')
  expect(failures(await play(inventoryWith(), 'cluster'))).toBe('')
})
