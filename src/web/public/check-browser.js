// Runs before the script of every page, which would stay blank in an old browser. It is no module, since the build
// puts a module behind the shared code that it should guard.
if (![Map.groupBy, Map.prototype.getOrInsertComputed, RegExp.escape, Uint8Array.fromBase64].every(Boolean)) {
  const notice = document.createElement('p');
  notice.setAttribute('role', 'alert');
  notice.textContent =
    'This browser is too old for the interactive page. Open it in Chrome 145, Firefox 144, Safari 26.2 or newer.';
  notice.style.padding = '1em';
  document.getElementById('app').replaceWith(notice);
  // In a report, the player follows in the same script. Its static summary stays.
  throw new Error(notice.textContent);
}
