"""Reads one JSON request per line from stdin, runs ansible-playbook for it, and prints the results as one JSON line.

Ansible is loaded once and forked for each project. Normally hosts race within a task; here each host sees the state from before
the task, and results arrive in host order. Without `--workers`, tasks run inside the forked process, which is much faster.
With `--modules`, each result has all its fields, and modules run as modules/fork_modules.py says.
"""
import faulthandler
import gc
import json
import os
import sys
import types

from ansible import cli
from ansible._internal._task import TaskContext, WireTaskResult
from ansible._internal._worker._inventory_rpc import InventoryRPC
from ansible.cli.playbook import PlaybookCLI
from ansible.executor.play_iterator import IteratingStates, PlayIterator
from ansible.executor.task_executor import TaskExecutor
from ansible.executor.task_queue_manager import FinalQueue, TaskQueueManager
from ansible.playbook.included_file import IncludedFile
from ansible.plugins import loader, strategy
from ansible.template import Templar, trust_as_template

outcome = {'results': [], 'recap': {}, 'notes': []}
running = {'step': 0}
has_data = '--modules' in sys.argv
statuses = {'v2_runner_on_ok': 'ok', 'v2_runner_on_failed': 'failed', 'v2_runner_on_unreachable': 'unreachable'}


def record(_manager, event, *args, **_options):
    global play
    if event.endswith('task_start'):
        running['step'] += 1
    elif event == 'v2_playbook_on_play_start':
        play = args[0]
    elif event == 'v2_playbook_on_stats':
        outcome['recap'] = {host: args[0].summarize(host) for host in args[0].processed}
    elif event in statuses:
        result = args[0]
        data, task = result.utr.as_result_dict(for_round_trip=True), result.task
        status = 'changed' if statuses[event] == 'ok' and result.utr.changed else statuses[event]
        # A task whose retries have run out has `failed`, but `failed_when` decides.
        items = [item for item in data.get('results', [data])
                 if not item.get('skipped') and not item.get('failed_when_result', item.get('failed'))]
        says = [None if result.utr.no_log else item.get('msg') for item in items] if task.action.endswith('debug') else []
        outcome['results'].append(dict(running, task=task.name, module=task.action, host=result.host.name, status=status, says=says))
        if status in ('failed', 'unreachable'):
            for item in [data, *data.get('results', [])]:
                print(*(value for key, value in item.items() if key == 'msg' or key.endswith('_when_result')), flush=True)
        if has_data:
            outcome['results'][-1]['data'] = data
        if status == 'failed' and not task.ignore_errors and has_ending(task):
            if task.any_errors_fatal or task.run_once:
                outcome['notes'].append('fatal')
            if play.max_fail_percentage is not None:
                outcome['notes'].append('limit')


def has_ending(task):
    """Whether a rescue, an always or forced handlers still run after this task fails."""
    while task and not getattr(task, 'rescue', None) and not getattr(task, 'always', None):
        task = task._parent
    return bool(task) or play.force_handlers


def process_includes(results, **options):
    files = included_files(results, **options)
    for result in results:
        rounds = [each for each in result.utr.loop_results or [] if files and not each.skipped]
        if rounds and [each.loop_item for each in rounds] != [
                each._vars[each._vars['ansible_loop_var']] for each in files if result.host in each._hosts]:
            outcome['notes'].append('reordered')
    return files


def end_host(iterator, name):
    state = iterator.get_state_for_host(name)
    was_removed = name in iterator._play._removed_hosts
    was_failing = was_removed and state.run_state != IteratingStates.COMPLETE
    ansible_end_host(iterator, name)
    is_failed = iterator._check_failed_state(state)
    if is_failed and not was_removed:
        outcome['notes'].append('ended in rescue')
    if was_failing and not is_failed:
        outcome['notes'].append('failure lost')


def is_rescuing(iterator, state):
    """During a flush, Ansible only checks that the outermost block has a rescue, not that the rescue can still run."""
    is_counted = ansible_is_rescuing(iterator, state)
    if is_counted and state.run_state == IteratingStates.HANDLERS:
        before_flush = state.copy()
        before_flush.run_state = state.pre_flushing_run_state
        if not ansible_is_rescuing(iterator, before_flush):
            outcome['notes'].append('counted as rescued')
    return is_counted


class InlineWorker:
    def __init__(self, **given):
        self.given = given

    def start(self):
        given = self.given
        host, task = given['host'], given['task'].copy(exclude_tasks=True)
        with TaskContext.create(task, dict(given['task_vars']), host.name):
            task.squash()
            result = TaskExecutor(host, given['play_context'].copy(), given['loader'], given['shared_loader_obj'], given['final_q'],
                                  given['variable_manager']).run()
            result.finalize_registered_values()
        task.ignore_errors, task.ignore_unreachable = result.ignore_errors, result.ignore_unreachable
        wire = WireTaskResult.create(host, task, result)
        running_strategy._results.append(running_strategy._convert_wire_task_result_to_host_task_result(wire))

    def is_alive(self):
        return False

    def close(self):
        pass


def process_results(self, iterator, one_pass=False, max_passes=None):
    return [] if max_passes else process_pending(self, iterator, one_pass)


def queue_task(self, *args):
    global running_strategy
    running_strategy = self
    queue(self, *args)


def load_plugins():
    loader.init_plugin_loader()
    cli.init_plugin_loader = lambda *_args: None
    for name in 'debug fail assert set_fact include_vars group_by add_host template copy normal'.split():
        loader.action_loader.get(name, class_only=True)
        loader.module_loader.find_plugin(name)
    for plugins, names in ((loader.connection_loader, 'local ssh'), (loader.shell_loader, 'sh'), (loader.strategy_loader, 'linear'),
                           (loader.inventory_loader, 'host_list script auto yaml ini toml'), (loader.callback_loader, 'default'),
                           (loader.cache_loader, 'memory'), (loader.lookup_loader, 'vars items')):
        for name in names.split():
            plugins.get(name, class_only=True)
    TaskQueueManager.load_callbacks = lambda _manager: None
    loader.vars_loader.get('host_group_vars')
    Templar().template(trust_as_template('{{ [1] | map("string") | list | default(1) is defined }}'))


def run(request):
    os.chdir(request['cwd'])
    os.umask(int(request.get('umask', '022'), 8))
    faulthandler.dump_traceback_later(280, exit=True, file=os.dup(2))
    answer = os.fdopen(os.dup(1), 'w')
    with open(request['log'], 'w') as log, open(os.devnull) as nothing:
        for source, target in ((nothing, 0), (log, 1), (log, 2)):
            os.dup2(source.fileno(), target)
    try:
        PlaybookCLI.cli_executor(['ansible-playbook', '--forks=1', *request['args']])
    except SystemExit as end:
        print(json.dumps(dict(outcome, exitCode=int(end.code)), default=str), file=answer, flush=True)


TaskQueueManager.send_callback = record
included_files, IncludedFile.process_include_results = IncludedFile.process_include_results, process_includes
ansible_end_host, PlayIterator.end_host = PlayIterator.end_host, end_host
ansible_is_rescuing, PlayIterator.is_any_block_rescuing = PlayIterator.is_any_block_rescuing, is_rescuing
FinalQueue.send_callback = lambda *_args: None
process_pending, strategy.StrategyBase._process_pending_results = strategy.StrategyBase._process_pending_results, process_results
if '--workers' not in sys.argv:
    strategy.WorkerProcess = InlineWorker
    # The strategy cannot answer a request while it runs the task itself.
    TaskContext.inventory_rpc_client = types.SimpleNamespace(add_host=InventoryRPC.add_host.__wrapped__,
                                                             add_group=InventoryRPC.add_group.__wrapped__)
    queue, strategy.StrategyBase._queue_task = strategy.StrategyBase._queue_task, queue_task
load_plugins()
if has_data and '--workers' not in sys.argv:
    from modules import fork_modules
    fork_modules.install()
gc.disable()
for line in sys.stdin:
    if os.fork() == 0:
        run(json.loads(line))
        os._exit(0)
    if os.wait()[1] != 0:
        sys.exit('ansible-playbook crashed')
