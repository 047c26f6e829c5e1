/**
 * Packages that find and load native code. They would run other programs to learn about the machine, so they are not
 * bundled. In their place, loading fails as on a machine without the addon, and its user can fall back to JavaScript.
 */
export const ADDON_LOADERS: readonly string[] = [
  'bindings',
  'node-gyp-build',
  'node-gyp-build-optional-packages',
];

export function loadAddon(): never {
  const message =
    'No native build was found: a service with a file cannot run native code; use command: node FILE';
  throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' });
}
