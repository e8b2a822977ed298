/** The script of the HTML report. It inserts data only as text nodes, never as markup. */
export const pageScript = String.raw`'use strict'
const data = JSON.parse(document.getElementById('data').textContent)
const $ = (id) => document.getElementById(id)
const make = (name, className, ...children) => {
  const element = document.createElement(name)
  if (className) element.className = className
  element.append(...children)
  return element
}
const [HOST, TASK, STATUS, START, TIME, DETAIL] = [0, 1, 2, 3, 4, 5]
const bad = new Set(['failed', 'unreachable', 'locked'].map((name) => data.statuses.indexOf(name)))
const isFailure = (row) => bad.has(row[STATUS])
const quiet = new Set(['ok', 'skipped'].map((name) => data.statuses.indexOf(name)))
const isNotable = (row) => !quiet.has(row[STATUS])
const time = (ms) => (ms >= 60000 ? Math.floor(ms / 60000) + ' min ' + Math.round((ms % 60000) / 1000) + ' s' : (ms / 1000).toFixed(ms < 100 ? 2 : 1) + ' s')
const plural = (count, word) => count + ' ' + word + (count === 1 ? '' : 's')
const mark = (status) => {
  const element = make('span', 'mark')
  element.style.background = 'var(--' + data.statuses[status] + ')'
  return element
}
const hostText = (rows) => [...new Set(rows.map((row) => data.hosts[row[HOST]]))].join(' ')

function text(content) {
  const pre = make('pre')
  for (const line of content.split('\n')) {
    const name = /^\+/.test(line) ? 'add' : /^-/.test(line) ? 'remove' : /^(@@|task: )/.test(line) ? 'place' : ''
    pre.append(name ? make('span', name, line) : line, '\n')
  }
  return pre
}

/** Returns the text of a result. In failures, the host name and IP addresses are masked, so that similar ones can be grouped. */
function alike(row) {
  const text = row[DETAIL] < 0 ? '' : data.details[row[DETAIL]]
  if (!isFailure(row)) return text
  const name = data.hosts[row[HOST]].replace(/[.*+?^$()|[\]{}\\]/g, '\\$&')
  return text.replace(new RegExp('(?<![\\w.-])(?:' + name + '|\\d+\\.\\d+\\.\\d+\\.\\d+)(?![\\w-])(?<!\\n  .*)', 'g'), '…')
}

function grouped(items, keyOf) {
  const groups = new Map()
  for (const item of items) {
    const key = keyOf(item)
    if (groups.has(key)) groups.get(key).push(item)
    else groups.set(key, [item])
  }
  return [...groups.values()]
}

/** Groups results that have the same text. Entries after the first twenty are hidden behind a button. */
function entries(rows) {
  const same = grouped(rows, (row) => row[STATUS] + ' ' + row[DETAIL])
  const all = grouped(same, ([row]) => row[STATUS] + ' ' + alike(row))
    .map((groups) => ({ rows: groups.flat(), text: groups.length > 1 ? alike(groups[0][0]) : data.details[groups[0][0][DETAIL]] }))
    .sort((a, b) => isFailure(b.rows[0]) - isFailure(a.rows[0]) || b.rows.length - a.rows.length)
  if (all.length <= 20) return all.map(entry)
  const more = make('button', '', 'Show ' + (all.length - 20) + ' more')
  more.addEventListener('click', () => more.replaceWith(...all.slice(20).map(entry)))
  return [...all.slice(0, 20).map(entry), more]
}

function entry({ rows, text: content }) {
  const status = rows[0][STATUS]
  const names = make('div', 'hosts', mark(status), data.statuses[status] + ' on ' + plural(rows.length, 'host') + ': ', make('span', 'soft', hostText(rows)))
  return make('div', 'entry', names, ...(content ? [text(content)] : []))
}

const count = (rows, status) => rows.filter((row) => row[STATUS] === status).length
function taskView(index, rows) {
  const task = data.tasks[index]
  const counts = data.statuses.flatMap((name, status) => {
    const found = count(rows, status)
    return found ? [make('span', '', mark(status), found + ' ' + name)] : []
  })
  const longest = rows.reduce((most, row) => Math.max(most, row[TIME]), 0)
  const view = make('details', '', make('summary', '', make('b', '', task.title + ' ', make('span', 'soft', task.module)), make('span', 'counts', ...counts), make('span', 'time', time(longest))))
  view.addEventListener('toggle', () => {
    if (view.open && view.children.length === 1) view.append(make('p', 'entry soft', task.at), ...entries(rows))
  })
  return view
}

/** Lists the tasks under their plays. A search shows every match, also in tasks that changed nothing. */
function listTasks() {
  $('notable').disabled = state.search !== ''
  const showsAll = $('notable').disabled || !$('notable').checked
  const plays = grouped(byTask(state.rows), ([index]) => data.tasks[index].play).flatMap((tasks) => {
    const shown = tasks.filter(([, rows]) => showsAll || rows.some(isNotable))
    if (shown.length === 0) return []
    const size = (shown.length < tasks.length ? shown.length + ' of ' : '') + plural(tasks.length, 'task')
    const heading = make('h3', '', data.plays[data.tasks[tasks[0][0]].play] + ' ', make('small', '', size))
    return [make('section', '', heading, ...shown.map(([index, rows]) => taskView(index, rows)))]
  })
  $('tasks').replaceChildren(...plays)
}

const state = { search: '', hidden: new Set(), rows: data.rows, hosts: [] }
const lower = (texts) => texts.map((each) => each.toLowerCase())
const names = { hosts: lower(data.hosts), tasks: lower(data.tasks.map((task) => task.title + ' ' + task.module)), details: lower(data.details) }
const byTask = (rows) => {
  const groups = new Map()
  for (const row of rows) groups.has(row[TASK]) ? groups.get(row[TASK]).push(row) : groups.set(row[TASK], [row])
  return [...groups].sort(([a], [b]) => a - b)
}

function apply() {
  const found = Object.fromEntries(Object.entries(names).map(([key, texts]) => [key, texts.map((each) => each.includes(state.search))]))
  state.rows = data.rows.filter((row) => !state.hidden.has(row[STATUS]) && (found.hosts[row[HOST]] || found.tasks[row[TASK]] || found.details[row[DETAIL]]))
  state.byHost = new Map()
  for (const row of state.rows) state.byHost.has(row[HOST]) ? state.byHost.get(row[HOST]).push(row) : state.byHost.set(row[HOST], [row])
  state.hosts = data.hosts.map((_, index) => index).filter((index) => state.byHost.has(index))
  const tasks = byTask(state.rows)
  state.columns = new Map(tasks.map(([task], column) => [task, column]))
  listTasks()
  $('shown').textContent = state.hosts.length + ' of ' + data.hosts.length + ', ' + plural(tasks.length, 'task')
  $('height').style.height = state.hosts.length * rowHeight + axis + 'px'
  draw()
}

const [rowHeight, axis] = [18, 22]
const canvas = $('canvas')
const labels = Math.min(260, 24 + 7 * data.hosts.reduce((most, name) => Math.max(most, name.length), 0))
const total = Math.max(1, data.durationMs)
const span = (row, width) => {
  const column = state.columns.get(row[TASK])
  if ($('scale').value === 'task') return [labels + (column * width) / state.columns.size, Math.max(1, width / state.columns.size - 1)]
  return [labels + (row[START] / total) * width, Math.max(1.5, (row[TIME] / total) * width - 0.5)]
}

function draw() {
  const box = $('timeline')
  const [width, ratio] = [box.clientWidth, window.devicePixelRatio || 1]
  const height = Math.min(Math.max(60, state.hosts.length * rowHeight + axis), Math.round(window.innerHeight * 0.6))
  canvas.width = width * ratio
  canvas.height = height * ratio
  canvas.style.width = width + 'px'
  canvas.style.height = height + 'px'
  const pen = canvas.getContext('2d')
  const style = getComputedStyle(document.documentElement)
  const colour = (name) => style.getPropertyValue('--' + name)
  const colours = data.statuses.map(colour)
  pen.scale(ratio, ratio)
  pen.font = '12px system-ui, sans-serif'
  pen.textBaseline = 'middle'
  const room = width - labels - 8
  const first = Math.floor(box.scrollTop / rowHeight)
  for (let at = first; at < Math.min(state.hosts.length, first + height / rowHeight + 1); at++) {
    const y = at * rowHeight - box.scrollTop + axis
    const host = state.hosts[at]
    pen.fillStyle = colour('text')
    pen.fillText(shorten(data.hosts[host]), 8, y + rowHeight / 2)
    for (const row of state.byHost.get(host)) {
      const [x, size] = span(row, room)
      pen.fillStyle = colours[row[STATUS]]
      pen.fillRect(x, y + 2, size, rowHeight - 4)
    }
  }
  pen.fillStyle = colour('panel')
  pen.fillRect(0, 0, width, axis)
  pen.fillStyle = colour('soft')
  if ($('scale').value === 'time') for (let part = 0; part < 6; part++) pen.fillText(time((total * part) / 6), labels + (room * part) / 6, axis / 2)
  else pen.fillText('tasks in the order of the run', labels, axis / 2)
}
const shorten = (name) => (name.length > 34 ? name.slice(0, 33) + '…' : name)

function rowAt(event) {
  const { left, top } = canvas.getBoundingClientRect()
  const [x, y] = [event.clientX - left, event.clientY - top]
  const host = state.hosts[Math.floor((y - axis + $('timeline').scrollTop) / rowHeight)]
  const room = $('timeline').clientWidth - labels - 8
  return y < axis ? undefined : state.byHost.get(host)?.findLast((row) => {
    const [from, size] = span(row, room)
    return x >= from - 1 && x <= from + size + 1
  })
}
const title = (row) => data.hosts[row[HOST]] + ': ' + data.tasks[row[TASK]].title + ', ' + data.statuses[row[STATUS]] + ', ' + time(row[TIME])
canvas.addEventListener('mousemove', (event) => {
  const row = rowAt(event)
  canvas.title = row ? title(row) : ''
})
canvas.addEventListener('click', (event) => {
  const row = rowAt(event)
  $('detail').hidden = !row
  if (row) $('detail').replaceChildren(make('b', '', title(row)), make('div', 'soft', data.tasks[row[TASK]].at), ...(row[DETAIL] < 0 ? [] : [text(data.details[row[DETAIL]])]))
})
$('timeline').addEventListener('scroll', draw)
window.addEventListener('resize', draw)
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', draw)
$('scale').addEventListener('change', draw)
$('notable').checked = data.rows.some(isNotable)
$('notable').addEventListener('change', listTasks)
$('filter').addEventListener('submit', (event) => event.preventDefault())
let soon
$('search').addEventListener('input', () => {
  clearTimeout(soon)
  soon = setTimeout(() => {
    state.search = $('search').value.trim().toLowerCase()
    apply()
  }, 120)
})
for (const [status, name] of data.statuses.entries()) {
  const found = count(data.rows, status)
  if (!found) continue
  const box = make('input')
  box.type = 'checkbox'
  box.checked = true
  box.name = name
  box.addEventListener('change', () => {
    if (box.checked) state.hidden.delete(status)
    else state.hidden.add(status)
    apply()
  })
  $('statuses').append(make('label', '', box, mark(status), name + ' ' + found))
}

const outcome = data.exitCode === null ? 'no end' : data.exitCode === 0 ? 'done' : 'exit code ' + data.exitCode
$('title').textContent = data.title + (data.check ? ' (check mode)' : '') + ': ' + outcome
$('summary').textContent = new Date(data.started).toLocaleString() + ' · ' + time(data.durationMs) + ' · ' + plural(data.hosts.length, 'host') + ' · ' + plural(data.tasks.length, 'task') + ' · ' + plural(count(data.rows, data.statuses.indexOf('changed')), 'change')
for (const { title, text } of data.summaries) $('summaries').append(make('h2', '', title), make('pre', '', text))
const failures = byTask(data.rows.filter(isFailure))
$('failures').hidden = failures.length === 0
for (const [index, rows] of failures) {
  const task = data.tasks[index]
  $('failures').append(make('div', '', make('b', '', task.title + ' '), make('span', 'soft', task.at)), ...entries(rows))
}
if (data.next) $('failures').append(make('div', 'soft', 'To go on from here:'), make('pre', '', data.next))
$('messages').hidden = data.messages.length === 0
$('messages').querySelector('pre').textContent = data.messages.join('\n')
apply()
`
