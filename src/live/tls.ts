import { X509Certificate } from 'node:crypto';
import { readFileSync, unwatchFile, watchFile } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { Configuration } from './configuration.ts';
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
const RENEWAL_SHARE = 0.1;

/**
 * Loads a server's TLS files and reloads them when they change on disk. New connections use the renewed
 * certificate; existing connections are not affected.
 */
export class TlsFiles {
  readonly #paths: TlsPaths;
  readonly #log: Pick<Log, 'info' | 'warn'> | undefined;
  readonly #listeners: ((tls: Tls) => void)[] = [];
  readonly #reload = (): void => this.#update();
  #current: Tls;
  #lifetime: Lifetime;

  /** Throws `ServeError` if the files are unreadable or invalid. Renewals are reported to `log`. */
  constructor(paths: TlsPaths, log?: Pick<Log, 'info' | 'warn'>) {
    this.#paths = paths;
    this.#log = log;
    this.#current = readTls(paths);
    this.#lifetime = readLifetime(this.#current);
    for (const path of this.#watchedPaths)
      watchFile(path, { interval: CHECK_INTERVAL_MS, persistent: false }, this.#reload);
  }

  /**
   * Loads the files named in the configuration. Returns undefined if TLS is off; throws `ServeError` if it is
   * misconfigured.
   */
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

  /** When the certificate expires, in Unix milliseconds. */
  get expiresAt(): number {
    return this.#lifetime.end;
  }

  /** A warning for the operator if the certificate has expired or is about to; otherwise undefined. */
  get warning(): string | undefined {
    const { begin, end } = this.#lifetime;
    const remainingMs = end - Date.now();
    if (remainingMs > RENEWAL_SHARE * (end - begin)) return undefined;
    const expiryDate = new Date(end).toISOString();
    return remainingMs > 0
      ? `the certificate ends at ${expiryDate}: renew ${this.#paths.cert}`
      : `the certificate ended at ${expiryDate}, so clients and other nodes refuse new connections: renew ${this.#paths.cert}`;
  }

  /** Registers a listener that is called after each successful reload. */
  onRenewed(listener: (tls: Tls) => void): void {
    this.#listeners.push(listener);
  }

  close(): void {
    for (const path of this.#watchedPaths) unwatchFile(path, this.#reload);
  }

  get #watchedPaths(): readonly string[] {
    const { cert, key, ca } = this.#paths;
    return ca === undefined ? [cert, key] : [cert, key, ca];
  }

  /**
   * Reloads the files. The certificate and key are not replaced atomically, so keep the old pair until they
   * match.
   */
  #update(): void {
    try {
      const renewed = readTls(this.#paths);
      if (hasSameFiles(renewed, this.#current)) return;
      this.#current = renewed;
      this.#lifetime = readLifetime(renewed);
      for (const listener of this.#listeners) listener(renewed);
      this.#log?.info({ ends: new Date(this.expiresAt).toISOString() }, 'using the renewed TLS files');
    } catch (error) {
      if (!(error instanceof ServeError)) throw error;
      this.#log?.warn({ why: error.message }, 'the renewed TLS files cannot be used yet');
    }
  }
}

/** A certificate's validity period, in Unix milliseconds. */
interface Lifetime {
  readonly begin: number;
  readonly end: number;
}

function readLifetime({ cert }: Tls): Lifetime {
  const { validFrom, validTo } = new X509Certificate(cert);
  return { begin: Date.parse(validFrom), end: Date.parse(validTo) };
}

function hasSameFiles(a: Tls, b: Tls): boolean {
  const isEqual = (fileOfA: Buffer | undefined, fileOfB: Buffer | undefined): boolean =>
    fileOfA === undefined || fileOfB === undefined ? fileOfA === fileOfB : fileOfA.equals(fileOfB);
  return isEqual(a.cert, b.cert) && isEqual(a.key, b.key) && isEqual(a.ca, b.ca);
}

/**
 * Reads the PEM files. Throws `ServeError` if one is unreadable, or if the key does not match the
 * certificate.
 */
function readTls(paths: TlsPaths): Tls {
  const ca = paths.ca === undefined ? {} : { ca: readPem('--tls-ca', paths.ca) };
  const tls = { cert: readPem('--tls-cert', paths.cert), key: readPem('--tls-key', paths.key), ...ca };
  try {
    createSecureContext(tls);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ServeError(`--tls-cert and --tls-key are not a matching pair of PEM files: ${reason}`, {
      cause: error,
    });
  }
  return tls;
}

function readPem(flag: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ServeError(`${flag} cannot be read: ${reason}`, { cause: error });
  }
}
