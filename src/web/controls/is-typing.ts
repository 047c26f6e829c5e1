/** Whether an event happens in a field or a dialog, which then has the keys and the clipboard for itself. */
export function isTyping(event: Event): boolean {
  // The editor is in a shadow root, for which `target` names only the host.
  const [target] = event.composedPath();
  const fields = 'input:not([type="range"]), select, textarea, dialog, [contenteditable]';
  return target instanceof Element && target.closest(fields) !== null;
}
