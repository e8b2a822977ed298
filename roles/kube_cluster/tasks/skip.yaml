- name: Find the agents that do not answer
  kube_absences:
    spec: <%= kube_spec %>
    state: <%= kube_state %>
    groups: <%= groups %>
    sizes: <%= kube_skip_sizes %>
    silent: <%= kube_silent_agents %>
    allowed: <%= kubeSkippableHosts(kube_silent_agents, hostvars) %>
    except: <%= kube_skip_except %>
    misses: <%= kube_skip_misses %>
    lockout: <%= kube_skip_lockout %>
    approved: <%= vars.tsplay_approved?.flatMap(summary => summary.data?.skipped ?? []) ?? null %>
  run_once: true
  any_errors_fatal: true
  register: kube_absences

- name: Leave the agent out of the next plays
  group_by: { key: tsplay_skipped }
  changed_when: false
  when: Boolean(kube_absence?.skipped)

# The first task that needs the host shows them.
- name: Store the ways on without the agent
  set_fact: { tsplay_no_answer: <%= kube_absence.remedies %> }
  when: kube_absence?.skipped === null

- name: Name the skipped agents at the end
  set_summary: { title: Skipped, lines: <%= kube_absences.lines %> }
  when: kube_absences.lines.length > 0 && (!ansible_check_mode || vars.tsplay_result === true)
