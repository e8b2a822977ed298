- name: returns the result of a finished job
  setup: &ended |
    mkdir -p .tsplay_async/j1.1; cd .tsplay_async/j1.1; cat /proc/sys/kernel/random/boot_id >boot; echo 99999999 >keeper
    echo 1700000000 >started; echo 1700000002 >ended; echo 0 >code; printf 'out  $(id)\nmore\n' >stdout; echo wrong >stderr
    echo '{"fields":{"cmd":"x"},"limit":"30"}' >about
  args: { jid: j1.1 }
  expect: { change: none, result: { finished: true, rc: 0, stdout: "out  $(id)\nmore", stderr: wrong, cmd: x } }
- name: fails for a failed job
  setup: |
    mkdir -p .tsplay_async/j1.1; cd .tsplay_async/j1.1; cat /proc/sys/kernel/random/boot_id >boot; echo 99999999 >keeper
    echo 1700000000 >started; echo 1700000002 >ended; echo 3 >code; echo out >stdout; : >stderr
    echo '{"fields":{},"limit":"30"}' >about
  args: { jid: j1.1 }
  expect: { error: non-zero return code, result: { rc: 3, stdout: out } }
- name: reports a running job as unfinished
  setup: |
    mkdir -p .tsplay_async/j1.1; cd .tsplay_async/j1.1; cat /proc/sys/kernel/random/boot_id >boot
    sleep 60 >/dev/null 2>&1 & echo $! >keeper
    echo 1700000000 >started; echo '{"fields":{},"limit":"30"}' >about
  cleanup: kill "$(cat .tsplay_async/j1.1/keeper)"
  args: { jid: j1.1 }
  expect: { change: none, result: { finished: false } }
- name: fails if the supervisor died without recording an exit code
  setup: |
    mkdir -p .tsplay_async/j1.1; cd .tsplay_async/j1.1; cat /proc/sys/kernel/random/boot_id >boot; echo 99999999 >keeper
    echo 1700000000 >started; echo '{"fields":{},"limit":"30"}' >about
  args: { jid: j1.1 }
  expect: { error: j1.1 }
- name: fails for an unknown job
  args: { jid: j1.1 }
  expect: { error: could not find the job }
- name: cleanup removes the files of a finished job
  setup: *ended
  args: { jid: j1.1, mode: cleanup }
  expect: { change: [remove $DIR/.tsplay_async/j1.1], result: { erased: true } }
  verify: test ! -e .tsplay_async/j1.1
