/** The Node.js built-ins that a custom protocol may use, and hints on what to use instead of the rest. */
import assert from 'node:assert';
import buffer from 'node:buffer';
import crypto from 'node:crypto';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import querystring from 'node:querystring';
import string_decoder from 'node:string_decoder';
import url from 'node:url';
import util from 'node:util';
import { CustomProtocolError } from '../../sandbox/custom-protocol-error.ts';
import type { RealEnvironment } from '../create-program.ts';

/** These return real promises, which the simulator cannot schedule. */
const ASYNC_ASSERTIONS = ['rejects', 'doesNotReject'];

/** The parts of Node that do not depend on time, randomness or the machine, and are shared with protocols. */
export const ALLOWED_BUILTINS: RealEnvironment = {
  globals: {
    atob,
    btoa,
    Buffer,
    TextDecoder,
    TextEncoder,
    URL,
    URLSearchParams,
    // Shared with the simulator, so that `instanceof` works on binary data across realms.
    ArrayBuffer,
    BigInt64Array,
    BigUint64Array,
    DataView,
    Float32Array,
    Float64Array,
    Int8Array,
    Int16Array,
    Int32Array,
    Uint8Array,
    Uint8ClampedArray,
    Uint16Array,
    Uint32Array,
  },
  modules: {
    assert: withoutPromises(assert),
    'assert/strict': withoutPromises(assert.strict),
    buffer,
    // Only functions that are synchronous and draw no randomness.
    crypto: {
      createHash: crypto.createHash,
      createHmac: crypto.createHmac,
      getHashes: crypto.getHashes,
      hkdfSync: crypto.hkdfSync,
      pbkdf2Sync: crypto.pbkdf2Sync,
      scryptSync: crypto.scryptSync,
      timingSafeEqual: crypto.timingSafeEqual,
    },
    path: path.posix,
    querystring,
    string_decoder,
    url,
    util: {
      ...util,
      // Both would write to the simulator's stderr.
      debuglog: () => () => {},
      deprecate: (wrapped: unknown) => wrapped,
      types: { ...util.types, isPromise },
    },
  },
};

/** Copies the `assert` module, replacing its async assertions with functions that throw. */
function withoutPromises(module: typeof assert | typeof assert.strict): object {
  const createThrowingStub = (name: string) => () => {
    throw new CustomProtocolError(`assert.${name} is not for nodes: catch what the promise rejects with`);
  };
  const stubs = Object.fromEntries(ASYNC_ASSERTIONS.map((name) => [name, createThrowingStub(name)]));
  // The module is itself a function, `assert(value)`, so its copy has to be one too.
  const assertTruthy = (value: unknown, message?: string | Error) => module.ok(value, message);
  return Object.assign(assertTruthy, module, stubs, { strict: assertTruthy });
}

/** Unlike `util.types.isPromise`, this also recognizes simulated promises. */
function isPromise(value: unknown): boolean {
  return Object.prototype.toString.call(value) === '[object Promise]';
}

const NETWORK_HINT = 'node.send(to, message) reaches other nodes';
const DISK_HINT = 'node.save(entry) outlives a crash';

const ALTERNATIVES: Readonly<Record<string, string>> = {
  fs: DISK_HINT,
  sqlite: DISK_HINT,
  net: NETWORK_HINT,
  http: NETWORK_HINT,
  https: NETWORK_HINT,
  http2: NETWORK_HINT,
  dgram: NETWORK_HINT,
  tls: NETWORK_HINT,
};

/** Suggests what to use instead of a built-in module. Returns `undefined` if `name` is not a built-in. */
export function suggestAlternative(name: string): string | undefined {
  if (!isBuiltin(name)) return undefined;
  const [root = ''] = name.replace(/^node:/, '').split('/');
  return ALTERNATIVES[root] ?? 'use your own files, or packages that do not depend on Node.js';
}
