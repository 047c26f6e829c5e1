/**
 * The certificates of database servers, and the authority that signs them. Keys and signatures are computed from
 * constants, since a client's run must not depend on real randomness. So the keys are no secret: only programs
 * inside a simulation may trust them. Formats: RFC 5280, in DER (X.690).
 */
import { createECDH, createHash } from 'node:crypto';

/** The order of the curve P-256. Source: FIPS 186-4, D.1.2.3. */
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const AUTHORITY = 'Orrery simulation';
const SERVER = 'Orrery database';

const TAG = { integer: 2, bits: 3, bytes: 4, text: 12, sequence: 0x30, set: 0x31 } as const;
// Values that never change, already encoded.
const ECDSA_WITH_SHA256 = hex('300a06082a8648ce3d040302');
const P256_KEY = hex('301306072a8648ce3d020106082a8648ce3d030107');
const VERSION_3 = hex('a003020102');
const COMMON_NAME = hex('0603550403');
/** The critical extensions basicConstraints (CA) and keyUsage (keyCertSign). */
const AUTHORITY_EXTENSIONS = hex('300f0603551d130101ff040530030101ff300e0603551d0f0101ff040403020204');
/** The extension extKeyUsage (serverAuth). */
const SERVER_EXTENSIONS = hex('30130603551d25040c300a06082b06010505070301');
/** The last number of an extension's identifier, 2.5.29.N. */
const EXTENSION = { subjectKey: 14, names: 17, authorityKey: 35 } as const;

/** Returns the certificate of the authority, in PEM. */
export function formatAuthority(): string {
  const lines = issue(AUTHORITY, AUTHORITY_EXTENSIONS)
    .toString('base64')
    .replaceAll(/.{1,64}/g, '$&\n');
  return `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`;
}

/** Returns a certificate, in DER, for these host names and IPv4 addresses. */
export function issueServerCertificate(names: readonly string[]): Buffer {
  const entries = names.map((name) =>
    /^[\d.]+$/.test(name)
      ? encode(0x87, Buffer.from(name.split('.').map(Number)))
      : encode(0x82, Buffer.from(name)),
  );
  return issue(SERVER, SERVER_EXTENSIONS, encodeExtension(EXTENSION.names, sequence(...entries)));
}

/** Signs with the key of all server certificates. */
export function signAsServer(message: Buffer): Buffer {
  return sign(SERVER, message);
}

function issue(subject: string, ...extensions: readonly Buffer[]): Buffer {
  const getKeyId = (owner: string): Buffer => sha256(owner).subarray(0, 20);
  const content = sequence(
    VERSION_3,
    encodeInteger(toNumber(sha256(...extensions).subarray(0, 16))),
    ECDSA_WITH_SHA256,
    encodeName(AUTHORITY),
    sequence(encode(0x17, Buffer.from('700101000000Z')), encode(0x18, Buffer.from('99991231235959Z'))),
    encodeName(subject),
    sequence(P256_KEY, encode(TAG.bits, hex('00'), multiplyBase(getPrivateKey(subject)))),
    encode(
      0xa3,
      sequence(
        ...extensions,
        encodeExtension(EXTENSION.subjectKey, encode(TAG.bytes, getKeyId(subject))),
        encodeExtension(EXTENSION.authorityKey, sequence(encode(0x80, getKeyId(AUTHORITY)))),
      ),
    ),
  );
  return sequence(content, ECDSA_WITH_SHA256, encode(TAG.bits, hex('00'), sign(AUTHORITY, content)));
}

/** ECDSA (FIPS 186-4, 6.4), with a nonce that follows from the message. Node's own draws a random one. */
function sign(owner: string, message: Buffer): Buffer {
  const nonce = toNumber(sha256(owner, message)) % ORDER;
  const r = toNumber(multiplyBase(nonce).subarray(1, 33)) % ORDER;
  const s = (invert(nonce) * (toNumber(sha256(message)) + r * getPrivateKey(owner))) % ORDER;
  return sequence(encodeInteger(r), encodeInteger(s));
}

function getPrivateKey(owner: string): bigint {
  return toNumber(sha256(owner)) % ORDER;
}

/** Returns the curve's base point times `factor`, uncompressed. */
function multiplyBase(factor: bigint): Buffer {
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(factor.toString(16).padStart(64, '0'), 'hex');
  return curve.getPublicKey();
}

/** By Fermat's little theorem, as `ORDER` is prime. */
function invert(value: bigint): bigint {
  let result = 1n;
  for (const bit of (ORDER - 2n).toString(2)) result = (result * result * (bit === '1' ? value : 1n)) % ORDER;
  return result;
}

function encodeName(name: string): Buffer {
  return sequence(encode(TAG.set, sequence(COMMON_NAME, encode(TAG.text, Buffer.from(name)))));
}

function encodeExtension(id: number, value: Buffer): Buffer {
  return sequence(hex('0603551d'), Buffer.of(id), encode(TAG.bytes, value));
}

function encodeInteger(value: bigint): Buffer {
  const bytes = toBytes(value);
  // A leading 1 bit would make it negative.
  return bytes.readInt8() < 0 ? encode(TAG.integer, hex('00'), bytes) : encode(TAG.integer, bytes);
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return encode(TAG.sequence, ...parts);
}

function encode(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const length = toBytes(BigInt(content.length));
  const head = content.length < 0x80 ? Buffer.of(tag) : Buffer.of(tag, 0x80 + length.length);
  return Buffer.concat([head, length, content]);
}

export function sha256(...parts: readonly (string | Buffer)[]): Buffer {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest();
}

export function hex(digits: string): Buffer {
  return Buffer.from(digits, 'hex');
}

function toBytes(value: bigint): Buffer {
  const digits = value.toString(16);
  return hex(digits.length % 2 === 0 ? digits : `0${digits}`);
}

function toNumber(bytes: Buffer): bigint {
  return BigInt(`0x${bytes.toString('hex')}`);
}
