/** The proofs of `mysql_native_password` and `caching_sha2_password`. Source: MySQL, "Authentication Methods". */
import { constants, createHash, createPublicKey, publicEncrypt } from 'node:crypto';
import { xor } from './scram.ts';
import { encodeInt32, StoreError } from './wire.ts';

const SHA1_BYTES = 20;

const sha1 = (...parts: readonly Buffer[]): Buffer =>
  createHash('sha1').update(Buffer.concat(parts)).digest();
const sha256 = (...parts: readonly Buffer[]): Buffer =>
  createHash('sha256').update(Buffer.concat(parts)).digest();

export function provePassword(plugin: string, password: string, salt: Buffer): Buffer {
  const bytes = Buffer.from(password);
  if (password === '') return bytes;
  if (plugin === 'mysql_native_password') return xor(sha1(bytes), sha1(salt, sha1(sha1(bytes))));
  if (plugin === 'caching_sha2_password') return xor(sha256(bytes), sha256(sha256(sha256(bytes)), salt));
  throw new StoreError(`it asks for a password by ${plugin}; give it none`);
}

/** RSA with OAEP (RFC 8017, 7.1.1). Node's own padding is random, and a run must repeat. */
export function encryptPassword(password: string, salt: Buffer, publicKey: Buffer): Buffer {
  const key = createPublicKey(publicKey);
  const plain = Buffer.from(`${password}\0`);
  const paddingBytes = (key.asymmetricKeyDetails?.modulusLength ?? 0) / 8 - plain.length - 2 * SHA1_BYTES - 2;
  if (paddingBytes < 0)
    throw new StoreError('its password is too long for its RSA key; give it a shorter one');
  const message = xor(plain, Buffer.alloc(plain.length, salt));
  const seed = sha1(salt);
  const block = mask(Buffer.concat([sha1(), Buffer.alloc(paddingBytes), Buffer.of(1), message]), seed);
  return publicEncrypt(
    { key, padding: constants.RSA_NO_PADDING },
    Buffer.concat([Buffer.of(0), mask(seed, block), block]),
  );
}

/** Applies MGF1. */
function mask(bytes: Buffer, seed: Buffer): Buffer {
  const length = Math.ceil(bytes.length / SHA1_BYTES);
  return xor(
    bytes,
    Buffer.concat(Array.from({ length }, (_, index) => sha1(seed, encodeInt32(index, 'BE')))),
  );
}
