import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** DER encoding of an element, with lengths up to 65535 (X.690, §8.1.3). */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const { length } = body;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), body]);
}

const sequence = (...parts: readonly Buffer[]) => der(0x30, ...parts);
const oid = (...bytes: readonly number[]) => der(0x06, Buffer.from(bytes));
const octets = (bytes: Buffer) => der(0x04, bytes);
const yes = der(0x01, Buffer.from([0xff]));
const ED25519 = sequence(oid(0x2b, 0x65, 0x70));
const commonName = (name: string) =>
  sequence(der(0x31, sequence(oid(0x55, 4, 3), der(0x0c, Buffer.from(name)))));
/** As `YYMMDDHHMMSSZ`, which serves until 2049. */
const utcTime = (date: Date) =>
  der(0x17, Buffer.from(`${date.toISOString().replace(/\D/g, '').slice(2, 14)}Z`));

export interface CertificateOptions {
  readonly validUntil?: Date;
  /** The IPv4 address for which it is valid. */
  readonly ip?: string;
  readonly name?: string;
  /** The CA that signs it. */
  readonly issuer?: CertificateFiles;
  /** An earlier certificate, whose key is used again. */
  readonly keyOf?: CertificateFiles;
  /** The only extended key usage. By default the extension is absent. */
  readonly usage?: 'serverAuth' | 'clientAuth';
}

export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
  readonly name: string;
}

/**
 * Writes `cert.pem` and `key.pem` (RFC 5280, RFC 8410). Without an `issuer`, the certificate is
 * self-signed, and is its own CA.
 */
export function writeCertificate(
  folder: string,
  {
    validUntil = new Date('2049-12-31T23:59:59Z'),
    ip = '127.0.0.1',
    name = 'orrery test',
    issuer,
    keyOf,
    usage,
  }: CertificateOptions = {},
): CertificateFiles {
  const readKey = ({ key }: CertificateFiles) => createPrivateKey(readFileSync(key));
  const privateKey = keyOf === undefined ? generateKeyPairSync('ed25519').privateKey : readKey(keyOf);
  const signingKey = issuer === undefined ? privateKey : readKey(issuer);
  const address = der(0x87, Buffer.from(ip.split('.').map(Number)));
  const usages = sequence(oid(0x2b, 6, 1, 5, 5, 7, 3, usage === 'serverAuth' ? 1 : 2));
  const extensions = sequence(
    ...(usage === undefined ? [] : [sequence(oid(0x55, 0x1d, 0x25), octets(usages))]),
    sequence(oid(0x55, 0x1d, 0x13), yes, octets(sequence(yes))),
    sequence(oid(0x55, 0x1d, 0x11), octets(sequence(address))),
  );
  const facts = sequence(
    der(0xa0, der(0x02, Buffer.from([2]))),
    der(0x02, Buffer.from([1])),
    ED25519,
    commonName(issuer?.name ?? name),
    sequence(utcTime(new Date('2020-01-01')), utcTime(validUntil)),
    commonName(name),
    createPublicKey(privateKey).export({ type: 'spki', format: 'der' }),
    der(0xa3, extensions),
  );
  const signature = der(0x03, Buffer.concat([Buffer.from([0]), sign(null, facts, signingKey)]));
  const bytes = sequence(facts, ED25519, signature).toString('base64').replace(/.{64}/g, '$&\n');
  const files = { cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem'), name };
  writeFileSync(files.cert, `-----BEGIN CERTIFICATE-----\n${bytes}\n-----END CERTIFICATE-----\n`);
  writeFileSync(files.key, privateKey.export({ type: 'pkcs8', format: 'pem' }));
  return files;
}
