import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { runOrThrow } from '../../../../lab/run.js'
import { manifestCases, manifests } from '../../../../real/objects/manifests.js'
import { operatorCases } from '../../../../real/objects/operators.js'
import { map } from '../../../../real/objects/samples.js'
import { secondPlanCases } from '../../../../real/objects/second-plan.js'
import { documents } from '../../../../real/objects/site.js'
import { waitCases } from '../../../../real/objects/waits.js'
import { applyPlaybook, playbook, site, useSite } from './site.js'

useSite()

test.each(Object.entries({ ...manifestCases, ...operatorCases, ...secondPlanCases, ...waitCases }))(
  '%s',
  (_name, run) => run(site),
)

test('a manifest that changes after the plan is not applied', async () => {
  const file = site.write('late.yaml', documents(map('late')))
  const [play] = JSON.parse(applyPlaybook('helm4'))
  site.write(
    'apply.yaml',
    playbook({ copy: { dest: file, content: documents(map('late', '2')) } }, ...play.tasks),
  )
  site.request(manifests(file))
  expect(await site.run(2, ['apply', '--yes'])).toContain('a manifest has changed since the plan')
  expect(await site.uids('cm/late')).toEqual([])
})

test('the plan warns of a checkout that lacks the applied commit', async () => {
  const git = (words: string) =>
    runOrThrow('git', `-c user.name=test -c user.email=test@example.com ${words}`.split(' '), {
      cwd: site.place.dir,
    })
  for (const words of ['init', 'commit --allow-empty -m older', 'commit --allow-empty -m newer'])
    await git(words)
  await site.apply(manifests(map('newer')))
  await git('checkout HEAD^')
  expect(await site.apply({}, '--check')).toContain('which this checkout lacks')
  site.write(
    '.git/shallow',
    execFileSync('git', ['rev-parse', 'HEAD'], { cwd: site.place.dir, encoding: 'utf8' }),
  )
  expect(await site.apply({}, '--check')).not.toContain('which this checkout lacks')
})
