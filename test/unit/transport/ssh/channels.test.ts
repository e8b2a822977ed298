import ssh2 from 'ssh2'
import { expect, it } from 'vitest'
import { sshRemote } from '../../../../runner/transport/ssh/channels.js'

it('reports a lost connection if the host disconnects before the first command', async () => {
  const remote = sshRemote(new ssh2.Client(), false)
  await expect(remote.exec('true')).rejects.toMatchObject({
    code: 'closed',
    message: 'the connection was lost',
  })
})
