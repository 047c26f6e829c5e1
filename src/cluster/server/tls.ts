import { readFileSync, unwatchFile, watchFile } from 'node:fs';
import { checkServerIdentity, createSecureContext } from 'node:tls';
import { type Certificate, findChain, findFirstToExpire, parseCertificates } from './certificate-chain.ts';
import type { Configuration } from './configuration.ts';
import { getErrorMessage } from './error-details.ts';
import type { Log } from './log.ts';
import { ServeError } from './serve-error.ts';

/** A certificate, private key and optional CA, in PEM format. */
export interface Tls {
  readonly cert: Buffer;
  readonly key: Buffer;
  /** The CA that signs peer certificates. Defaults to the system's trusted CAs. */
  readonly ca?: Buffer;
}

interface TlsPaths {
  readonly cert: string;
  readonly key: string;
  readonly ca: string | undefined;
}

/** The files are polled rather than watched, because a renewal may replace them or swap a symlink. */
const CHECK_INTERVAL_MS = 2_000;
/** Warn when less than this fraction of the certificate's lifetime remains. */
const RENEWAL_WARNING_SHARE = 0.1;
/** Extended key usages (RFC 5280, §4.2.1.12). */
const USAGE_IDS = { serverAuth: '1.3.6.1.5.5.7.3.1', clientAuth: '1.3.6.1.5.5.7.3.2' };

/**
 * Loads a server's TLS files and reloads them when they change on disk. New connections use the renewed
 * certificate; existing connections are not affected.
 */
export class TlsFiles {
  readonly #paths: TlsPaths;
  readonly #log: Pick<Log, 'info' | 'warn'> | undefined;
  readonly #listeners: ((tls: Tls) => void)[] = [];
  /** Reads the files again. One function object, because `unwatchFile` must be given the listener that `watchFile` got. */
  readonly reload = (): void => this.#update();
  #current: Tls;
  #chain: Chain;
  /** The host that the certificate must name. Undefined until `checkHost` is called. */
  #host: string | undefined;
  /** Set while the files hold an expired certificate, and the previous one is still in use. */
  #rejectedRenewal: string | undefined;

  /** Throws `ServeError` if the files are unreadable or invalid. Renewals are reported to `log`. */
  constructor(paths: TlsPaths, log?: Pick<Log, 'info' | 'warn'>) {
    this.#paths = paths;
    this.#log = log;
    this.#current = readTls(paths);
    this.#chain = readChain(this.#current);
    for (const path of this.#watchedPaths)
      watchFile(path, { interval: CHECK_INTERVAL_MS, persistent: false }, this.reload);
  }

  /** Loads the configured files. Undefined if TLS is off; throws `ServeError` if it is misconfigured. */
  static open(
    { tlsCert: cert, tlsKey: key, tlsCa: ca }: Configuration,
    log?: Pick<Log, 'info' | 'warn'>,
  ): TlsFiles | undefined {
    if (cert === undefined && key === undefined && ca === undefined) return undefined;
    if (cert === undefined || key === undefined)
      throw new ServeError('TLS needs both: give --tls-cert and --tls-key');
    return new TlsFiles({ cert, key, ca }, log);
  }

  get current(): Tls {
    return this.#current;
  }

  /** When the certificate, its chain or the CA that signs it expires, whichever is first, in Unix milliseconds. */
  get expiresAt(): number {
    return this.#chain.firstToExpire.expiresAt;
  }

  /** Tells the operator why others refuse the certificate, or soon will. Undefined if nothing is wrong. */
  get warning(): string | undefined {
    const warnings = [
      this.#rejectedRenewal,
      this.#validityWarning,
      this.#signerWarning,
      this.#usageWarning,
      this.#hostWarning,
    ];
    return warnings.filter((warning) => warning !== undefined).join('; ') || undefined;
  }

  /** Sets the host that the certificate must name, and logs any warning. Called once the node knows its address. */
  checkHost(host: string): void {
    this.#host = host;
    this.#logWarning();
  }

  /** Registers a listener that is called after each successful reload. */
  onRenewed(listener: (tls: Tls) => void): void {
    this.#listeners.push(listener);
  }

  close(): void {
    for (const path of this.#watchedPaths) unwatchFile(path, this.reload);
  }

  get #watchedPaths(): readonly string[] {
    const { cert, key, ca } = this.#paths;
    return ca === undefined ? [cert, key] : [cert, key, ca];
  }

  get #validityWarning(): string | undefined {
    const { leaf, firstToExpire, isCaFirstToExpire } = this.#chain;
    if (leaf.validFrom > Date.now())
      return `the certificate in ${this.#paths.cert} is not valid before ${formatTime(leaf.validFrom)}: check the clock`;
    const { validFrom, expiresAt } = firstToExpire;
    const remainingMs = expiresAt - Date.now();
    if (remainingMs > RENEWAL_WARNING_SHARE * (expiresAt - validFrom)) return undefined;
    const subject = firstToExpire === leaf ? 'the certificate' : 'the certificate of the CA';
    const advice = `renew ${isCaFirstToExpire ? this.#paths.ca : this.#paths.cert}`;
    return remainingMs > 0
      ? `${subject} ends at ${formatTime(expiresAt)}: ${advice}`
      : `${subject} ended at ${formatTime(expiresAt)}, so clients and other nodes refuse new connections: ${advice}`;
  }

  get #signerWarning(): string | undefined {
    const { cert, ca } = this.#paths;
    if (ca === undefined || this.#chain.isSignedByCa) return undefined;
    return `the certificate in ${cert} is not signed by a root CA in ${ca}, so other nodes with that file refuse it: replace one of the two, or add the missing CA`;
  }

  get #usageWarning(): string | undefined {
    const { cert, ca } = this.#paths;
    const needed = ca === undefined ? (['serverAuth'] as const) : (['serverAuth', 'clientAuth'] as const);
    // Despite its name, `keyUsage` lists the extended usages. Without that extension, all are allowed.
    const missing = needed.filter((usage) =>
      this.#chain.certificates.some(({ x509 }) => x509.keyUsage?.includes(USAGE_IDS[usage]) === false),
    );
    if (missing.length === 0) return undefined;
    return `the certificate in ${cert}, or its CA, does not allow ${missing.join(' and ')}, so other nodes refuse it: reissue it with that extended key usage`;
  }

  get #hostWarning(): string | undefined {
    const host = this.#host;
    if (host === undefined) return undefined;
    // `checkServerIdentity` returns an error on a mismatch, and undefined on success.
    if (checkServerIdentity(host, this.#chain.leaf.x509.toLegacyObject()) === undefined) return undefined;
    return `the certificate in ${this.#paths.cert} does not name ${host}, so other nodes refuse it: reissue it for that host, or change --advertise`;
  }

  #logWarning(): void {
    const { warning } = this;
    if (warning !== undefined) this.#log?.warn({ why: warning }, 'the TLS files need attention');
  }

  /**
   * Reloads the files. The certificate and key are not replaced atomically, so keep the old pair until they
   * match. A certificate from an unknown CA is used, with a warning: in a rotation, the CA file may change last.
   */
  #update(): void {
    try {
      const previousRejection = this.#rejectedRenewal;
      const renewed = this.#withoutExpiredRenewal(readTls(this.#paths));
      if (hasSameFiles(renewed, this.#current) && this.#rejectedRenewal === previousRejection) return;
      this.#current = renewed;
      this.#chain = readChain(renewed);
      for (const listener of this.#listeners) listener(renewed);
      if (this.warning !== undefined) this.#logWarning();
      else this.#log?.info({ ends: formatTime(this.expiresAt) }, 'using the renewed TLS files');
    } catch (error) {
      if (!(error instanceof ServeError)) throw error;
      this.#log?.warn({ why: error.message }, 'the renewed TLS files cannot be used yet');
    }
  }

  /** Keeps the current certificate and key if the renewed certificate has expired and the current one has not. */
  #withoutExpiredRenewal(renewed: Tls): Tls {
    const { expiresAt } = readChain(renewed).leaf;
    const isRejected = expiresAt <= Date.now() && this.#chain.leaf.expiresAt > Date.now();
    this.#rejectedRenewal = isRejected
      ? `the certificate in ${this.#paths.cert} ended at ${formatTime(expiresAt)}, so the previous one stays in use until a restart: renew the file`
      : undefined;
    return isRejected ? { ...renewed, cert: this.#current.cert, key: this.#current.key } : renewed;
  }
}

/** The server's own certificate (the leaf), and what its validity depends on. */
interface Chain {
  readonly leaf: Certificate;
  /** The leaf, and the CAs that sign it as far as they are known. */
  readonly certificates: readonly Certificate[];
  readonly isSignedByCa: boolean;
  /** The leaf, or a certificate that signs it directly or indirectly. */
  readonly firstToExpire: Certificate;
  /** Whether `firstToExpire` is in the CA file rather than in the certificate file. */
  readonly isCaFirstToExpire: boolean;
}

function readChain({ cert, ca }: Tls): Chain {
  const presented = parseCertificates(cert);
  const trusted = ca === undefined ? [] : parseCertificates(ca);
  const [leaf, ...intermediates] = presented;
  if (leaf === undefined) throw new ServeError('--tls-cert holds no PEM certificate');
  const chain = findChain(leaf, intermediates, trusted);
  // Without a known chain only the leaf counts: the file may hold certificates that clients ignore.
  const firstToExpire = findFirstToExpire(chain ?? [leaf]);
  return {
    leaf,
    certificates: chain ?? [leaf],
    isSignedByCa: chain !== undefined,
    firstToExpire,
    isCaFirstToExpire: trusted.includes(firstToExpire),
  };
}

function formatTime(unixMs: number): string {
  return new Date(unixMs).toISOString();
}

function hasSameFiles(a: Tls, b: Tls): boolean {
  const isEqual = (fileOfA: Buffer | undefined, fileOfB: Buffer | undefined): boolean =>
    fileOfA === undefined || fileOfB === undefined ? fileOfA === fileOfB : fileOfA.equals(fileOfB);
  return isEqual(a.cert, b.cert) && isEqual(a.key, b.key) && isEqual(a.ca, b.ca);
}

/** Reads the PEM files. Throws `ServeError` if one is unreadable, or key and certificate do not match. */
function readTls(paths: TlsPaths): Tls {
  const ca = paths.ca === undefined ? {} : { ca: readPem('--tls-ca', paths.ca) };
  const tls = { cert: readPem('--tls-cert', paths.cert), key: readPem('--tls-key', paths.key), ...ca };
  try {
    // Called only to validate the files.
    createSecureContext(tls);
  } catch (error) {
    const message = `--tls-cert and --tls-key are not a matching pair of PEM files: ${getErrorMessage(error)}`;
    throw new ServeError(message, { cause: error });
  }
  return tls;
}

function readPem(flag: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new ServeError(`${flag} cannot be read: ${getErrorMessage(error)}`, { cause: error });
  }
}
