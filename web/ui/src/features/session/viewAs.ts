/**
 * A view as another user applies to every tab of the browser. Each tab reloads when a view starts or ends,
 * so that no data that was loaded under one identity is shown under another.
 */
const KEY = 'weir.viewAsChanged';

/** Reloads all tabs after a view has started or ended, this one at `path`. */
export function reloadAllTabs(path: string) {
  localStorage.setItem(KEY, String(Date.now()));
  window.location.assign(path);
}

/** Reloads this tab when another one calls `reloadAllTabs`. Returns a function that stops listening. */
export function followOtherTabs(): () => void {
  const loaded = localStorage.getItem(KEY);
  const reloadIfChanged = () => localStorage.getItem(KEY) !== loaded && window.location.reload();
  // A page in the back-forward cache receives no storage events.
  const events = ['storage', 'pageshow'];
  for (const event of events) window.addEventListener(event, reloadIfChanged);
  return () => {
    for (const event of events) window.removeEventListener(event, reloadIfChanged);
  };
}
