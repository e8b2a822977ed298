import { expect, it } from 'vitest'
import { interpreterOf } from '../../../../runner/modules/commands/script.js'

it.each([
  ['#!/bin/sh\necho', ['/bin/sh']],
  ['#! /usr/bin/env  python3 \npass', ['/usr/bin/env', 'python3']],
  ['#!/usr/bin/env -S bash -eu\n', ['/usr/bin/env', '-S bash -eu']],
  ['echo no first line', ['/bin/sh']],
  ['\x7fELF\0', []],
])('the interpreter of %j is %j', (program, command) => {
  expect(interpreterOf(Buffer.from(program))).toEqual(command)
})
