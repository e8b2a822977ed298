# A typo could cause the removal of something that the user meant to keep.
- name: Validate k3s_reset_keep and k3s_reset_also
  assert:
    code: wrong-setting
    that: k3s_reset_unknown.length === 0
    fail_msg: "unknown items in k3s_reset_keep or k3s_reset_also: <%= k3s_reset_unknown.join(', ') %>. Nothing was removed"
    setting: "<%= k3s_reset_keep.some(item => k3s_reset_unknown.includes(item)) ? 'k3s_reset_keep' : 'k3s_reset_also' %>"
    remedies:
      - Correct them. The README of the role k3s_reset lists the items
