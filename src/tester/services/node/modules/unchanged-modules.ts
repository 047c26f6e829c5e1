/** Built-in modules that use no clock, randomness or machine resources, so services can use the real ones. */
const UNCHANGED_MODULES = new Set([
  'assert',
  'assert/strict',
  'async_hooks',
  'buffer',
  'constants',
  'diagnostics_channel',
  'events',
  'path/win32',
  'punycode',
  'querystring',
  'stream',
  'stream/consumers',
  'stream/promises',
  'stream/web',
  'string_decoder',
  'util/types',
]);

/** Returns Node's own module if it is safe to use in a simulation, and undefined otherwise. */
export function requireUnchanged(name: string): unknown {
  return UNCHANGED_MODULES.has(name) ? process.getBuiltinModule(`node:${name}`) : undefined;
}
