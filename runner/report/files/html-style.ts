/** The stylesheet of the HTML report. It follows the browser's light or dark preference. */
export const pageStyle = `
:root { color-scheme: light dark; --text: #1c1f23; --soft: #5b6470; --back: #fff; --panel: #f4f5f7; --line: #d9dde2;
  --ok: #8fc79d; --changed: #e0a100; --skipped: #d5d9de; --failed: #d1242f; --unreachable: #8b1a4f; --locked: #8250df; --unknown: #b08bdc; --ignored: #e9a0a5;
  --add: #116329; --remove: #b3202c; }
@media (prefers-color-scheme: dark) { :root { --text: #e4e7eb; --soft: #9aa4b0; --back: #14171a; --panel: #1e2227; --line: #343a42;
  --ok: #2f6b41; --changed: #d29922; --skipped: #3a4049; --failed: #f85149; --unreachable: #e0569b; --locked: #a371f7; --unknown: #7a55a8; --ignored: #8a3a3d;
  --add: #6fd58a; --remove: #ff8f88; } }
* { box-sizing: border-box }
body { margin: 0 auto; max-width: 1500px; padding: 16px 24px 48px; font: 14px/1.45 system-ui, sans-serif; color: var(--text); background: var(--back) }
h1 { font-size: 20px; margin: 0 } h2 { font-size: 15px; margin: 24px 0 8px } h3 { font-size: 14px; margin: 16px 0 2px }
small, .soft { color: var(--soft); font-weight: normal; font-size: 12px }
header p { margin: 4px 0 0; color: var(--soft) }
pre { margin: 4px 0 8px; padding: 8px 10px; background: var(--panel); border-radius: 4px; overflow: auto; max-height: 420px; font: 12px/1.45 ui-monospace, monospace; white-space: pre-wrap; overflow-wrap: anywhere }
.add { color: var(--add) } .remove { color: var(--remove) } .place { color: var(--soft) }
#filter { position: sticky; top: 0; z-index: 2; display: flex; flex-wrap: wrap; gap: 6px 14px; align-items: center; margin-top: 20px; padding: 8px 0; background: var(--back); border-bottom: 1px solid var(--line) }
#search { flex: 1 1 260px; padding: 6px 10px; font: inherit; color: inherit; background: var(--panel); border: 1px solid var(--line); border-radius: 4px }
#statuses { display: flex; flex-wrap: wrap; gap: 4px 12px } label { white-space: nowrap }
.mark { display: inline-block; width: 10px; height: 10px; border-radius: 2px; margin: 0 4px 0 2px }
#timeline { position: relative; max-height: 60vh; overflow-y: auto; border: 1px solid var(--line); border-radius: 4px }
#height { position: absolute; width: 1px; top: 0 } #canvas { position: sticky; top: 0; display: block; cursor: pointer }
#detail { margin-top: 8px; padding: 8px 12px; border: 1px solid var(--line); border-radius: 4px }
details { margin-left: 12px; border-bottom: 1px solid var(--line) }
summary { display: flex; gap: 12px; padding: 5px 4px; cursor: pointer } summary:hover { background: var(--panel) }
summary b { font-weight: 500; flex: 1; overflow-wrap: anywhere } summary .counts { display: flex; gap: 10px; flex-wrap: wrap; justify-content: flex-end }
.time { min-width: 64px; text-align: right; color: var(--soft); font-variant-numeric: tabular-nums }
.entry { margin: 6px 0 10px 12px } .hosts { overflow-wrap: anywhere }
`
