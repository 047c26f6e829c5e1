import { createHash, createHmac, pbkdf2Sync, timingSafeEqual } from 'node:crypto';
import { createUnsupportedModule } from '../modules/unsupported-module.ts';
import type { ServiceProcess } from './service-process.ts';

/** `SHA-256` or `{ name: 'SHA-256' }` */
type Algorithm = string | { readonly name: string };
type Bytes = ArrayBuffer | ArrayBufferView;
type AnyFunction = (...args: readonly unknown[]) => unknown;

interface Pbkdf2Parameters {
  readonly name: string;
  readonly hash: Algorithm;
  readonly salt: Bytes;
  readonly iterations: number;
}

/** A `CryptoKey` imported from raw bytes. Source: W3C Web Cryptography API, §13. */
class SecretKey {
  readonly type = 'secret';
  readonly algorithm: { readonly name: string; readonly hash?: { readonly name: string } };
  readonly extractable: boolean;
  readonly usages: readonly string[];
  readonly #bytes: Uint8Array;

  constructor(
    bytes: Uint8Array,
    algorithm: SecretKey['algorithm'],
    extractable: boolean,
    usages: readonly string[],
  ) {
    this.#bytes = bytes;
    this.algorithm = algorithm;
    this.extractable = extractable;
    this.usages = usages;
  }

  static bytesOf(key: SecretKey): Uint8Array {
    return key.#bytes;
  }
}

/**
 * Creates `crypto.subtle` for a simulated process. Node's own uses threads, with nondeterministic timing.
 * This one computes digests, HMAC and PBKDF2 synchronously, and throws for everything else.
 */
export function createSubtleCrypto(process: ServiceProcess): object {
  const unsupported = createUnsupportedModule('crypto.subtle', process) as Record<string, AnyFunction>;
  const supported = {
    digest: async (algorithm: Algorithm, data: Bytes) =>
      toArrayBuffer(createHash(toNodeName(algorithm)).update(toBytes(data)).digest()),

    importKey: async (
      format: string,
      data: Bytes,
      algorithm: Algorithm & { readonly hash?: Algorithm },
      extractable: boolean,
      usages: readonly string[],
    ) => {
      const name = getName(algorithm).toUpperCase();
      if (format !== 'raw' || (name !== 'HMAC' && name !== 'PBKDF2'))
        return unsupported['importKey']?.(format, data, algorithm, extractable, usages);
      const hash = algorithm.hash === undefined ? {} : { hash: { name: getName(algorithm.hash) } };
      return new SecretKey(toBytes(data).slice(), { name, ...hash }, extractable, usages);
    },

    sign: async (algorithm: Algorithm, key: unknown, data: Bytes) =>
      key instanceof SecretKey
        ? toArrayBuffer(computeHmac(key, data))
        : unsupported['sign']?.(algorithm, key, data),

    verify: async (algorithm: Algorithm, key: unknown, signature: Bytes, data: Bytes) => {
      if (!(key instanceof SecretKey)) return unsupported['verify']?.(algorithm, key, signature, data);
      const expected = computeHmac(key, data);
      const given = toBytes(signature);
      return expected.length === given.length && timingSafeEqual(expected, given);
    },

    deriveBits: async (parameters: Pbkdf2Parameters, key: unknown, length: number) => {
      if (!(key instanceof SecretKey)) return unsupported['deriveBits']?.(parameters, key, length);
      const { salt, iterations, hash } = parameters;
      const password = SecretKey.bytesOf(key);
      return toArrayBuffer(pbkdf2Sync(password, toBytes(salt), iterations, length / 8, toNodeName(hash)));
    },
  };
  return new Proxy(unsupported, {
    get: (target, name) => Reflect.get(Object.hasOwn(supported, name) ? supported : target, name),
  });
}

function computeHmac(key: SecretKey, data: Bytes): Uint8Array {
  const hash = toNodeName(key.algorithm.hash ?? 'SHA-256');
  return createHmac(hash, SecretKey.bytesOf(key)).update(toBytes(data)).digest();
}

function getName(algorithm: Algorithm): string {
  return typeof algorithm === 'string' ? algorithm : algorithm.name;
}

/** Converts a Web Crypto hash name to Node's: `SHA-256` becomes `sha256`. */
function toNodeName(algorithm: Algorithm): string {
  return getName(algorithm).toLowerCase().replace('-', '');
}

function toBytes(data: Bytes): Uint8Array {
  return ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data);
}

function toArrayBuffer(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}
