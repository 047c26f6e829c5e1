import { X509Certificate } from 'node:crypto';
import { readFileSync, unwatchFile, watchFile } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { Configuration } from './configuration.ts';
import type { Log } from './log.ts';
import { ServeError } from './serve-error.ts';

/** Certificate, key and CA as PEM. */
export interface Tls {
  readonly cert: Buffer;
  readonly key: Buffer;
  /** CA of the other nodes; by default those that the system trusts. */
  readonly ca?: Buffer;
}

interface TlsPaths {
  readonly cert: string;
  readonly key: string;
  readonly ca: string | undefined;
}

/** Interval at which the files are polled, since a renewal may replace the files, or links to them. */
const CHECK_INTERVAL_MS = 2_000;
/** A certificate should have been renewed when less than this share of its lifetime is left. */
const RENEWAL_SHARE = 0.1;

/**
 * The TLS files of a server, read again when they are renewed. New connections use the renewed certificate; existing ones
 * continue.
 */
export class TlsFiles {
  readonly #paths: TlsPaths;
  readonly #log: Pick<Log, 'info' | 'warn'> | undefined;
  readonly #listeners: ((tls: Tls) => void)[] = [];
  readonly #reload = (): void => this.#update();
  #current: Tls;
  #lifetime: Lifetime;

  /** @param log for renewals. @throws ServeError */
  constructor(paths: TlsPaths, log?: Pick<Log, 'info' | 'warn'>) {
    this.#paths = paths;
    this.#log = log;
    this.#current = readTls(paths);
    this.#lifetime = readLifetime(this.#current);
    for (const path of this.#watched)
      watchFile(path, { interval: CHECK_INTERVAL_MS, persistent: false }, this.#reload);
  }

  /** @returns undefined if TLS is off. @throws ServeError */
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

  /** End of the certificate's validity. Unit: milliseconds since 1970. */
  get endsAt(): number {
    return this.#lifetime.end;
  }

  /** The problem and what to do; undefined while the certificate is valid for long enough. */
  get warning(): string | undefined {
    const { begin, end } = this.#lifetime;
    const leftMs = end - Date.now();
    if (leftMs > RENEWAL_SHARE * (end - begin)) return undefined;
    const when = new Date(end).toISOString();
    return leftMs > 0
      ? `the certificate ends at ${when}: renew ${this.#paths.cert}`
      : `the certificate ended at ${when}, so clients and other nodes refuse new connections: renew ${this.#paths.cert}`;
  }

  /** @param listener called after each renewal */
  onRenewed(listener: (tls: Tls) => void): void {
    this.#listeners.push(listener);
  }

  close(): void {
    for (const path of this.#watched) unwatchFile(path, this.#reload);
  }

  get #watched(): readonly string[] {
    const { cert, key, ca } = this.#paths;
    return ca === undefined ? [cert, key] : [cert, key, ca];
  }

  /** Certificate and key are replaced one after the other. Until they match, the previous pair is used. */
  #update(): void {
    try {
      const renewed = readTls(this.#paths);
      if (hasSameFiles(renewed, this.#current)) return;
      this.#current = renewed;
      this.#lifetime = readLifetime(renewed);
      for (const listener of this.#listeners) listener(renewed);
      this.#log?.info({ ends: new Date(this.endsAt).toISOString() }, 'using the renewed TLS files');
    } catch (error) {
      if (!(error instanceof ServeError)) throw error;
      this.#log?.warn({ why: error.message }, 'the renewed TLS files cannot be used yet');
    }
  }
}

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

/** @throws ServeError */
function readTls(paths: TlsPaths): Tls {
  const ca = paths.ca === undefined ? {} : { ca: readPem('--tls-ca', paths.ca) };
  const tls = { cert: readPem('--tls-cert', paths.cert), key: readPem('--tls-key', paths.key), ...ca };
  try {
    createSecureContext(tls);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new ServeError(`--tls-cert and --tls-key are not a matching pair of PEM files: ${why}`, {
      cause: error,
    });
  }
  return tls;
}

function readPem(flag: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new ServeError(`${flag} cannot be read: ${why}`, { cause: error });
  }
}
