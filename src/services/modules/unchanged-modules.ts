import { createRequire } from 'node:module';

/**
 * Modules of Node that use no clock, random numbers or resources of the machine. Services get the real ones.
 */
const UNCHANGED = new Set([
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

const requireOfNode = createRequire(import.meta.url);

/** Undefined if the module has to be simulated. */
export function requireUnchanged(name: string): unknown {
  return UNCHANGED.has(name) ? requireOfNode(`node:${name}`) : undefined;
}
