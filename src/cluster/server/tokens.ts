import { readFileSync, unwatchFile, watchFile } from 'node:fs';
import type { Configuration } from './configuration.ts';
import { getErrorMessage } from './error-details.ts';
import type { Log } from './log.ts';
import { ServeError } from './serve-error.ts';

/** The files are polled rather than watched, because a new version may replace them or swap a symlink. */
const CHECK_INTERVAL_MS = 2_000;
/** What HTTP headers and the metadata of gRPC can carry. */
const PRINTABLE_ASCII = /^[ -~]+$/;

export type TokenSettings = Partial<
  Pick<Configuration, 'token' | 'tokenFile' | 'readToken' | 'readTokenFile'>
>;

interface TokenLists {
  /** The tokens with full access. If there is none, everybody has it. */
  readonly full: readonly string[];
  readonly readOnly: readonly string[];
}

/**
 * The access tokens of a process. Those from files are read again when a file changes, so that a cluster can
 * accept an old and a new token while it changes from one to the other.
 */
export class Tokens {
  readonly #settings: TokenSettings;
  readonly #log: Pick<Log, 'info' | 'warn'> | undefined;
  readonly #listeners = new Set<() => void>();
  #current: TokenLists;

  /** @throws ServeError if the settings contradict each other, or a file cannot be used */
  constructor(settings: TokenSettings, log?: Pick<Log, 'info' | 'warn'>) {
    this.#settings = settings;
    this.#log = log;
    this.#current = readTokenLists(settings);
    for (const path of this.#paths)
      watchFile(path, { interval: CHECK_INTERVAL_MS, persistent: false }, this.reload);
  }

  get current(): TokenLists {
    return this.#current;
  }

  /** The token that this process proves when it connects to a node. */
  get own(): string | undefined {
    return this.#current.full[0];
  }

  /** Whether `token` still grants full access. */
  isValid(token: string): boolean {
    return this.#current.full.includes(token);
  }

  /** Only tokens from files can. */
  get canChange(): boolean {
    return (this.#settings.tokenFile ?? this.#settings.readTokenFile) !== undefined;
  }

  /** Calls `listener` after each reload, and returns the function that ends this. */
  onReloaded(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Reads the files again. If they cannot be used, the previous tokens stay valid. */
  readonly reload = (): void => {
    if (!this.canChange) return;
    try {
      this.#current = readTokenLists(this.#settings);
      const { full, readOnly } = this.#current;
      this.#log?.info({ tokens: full.length, readTokens: readOnly.length }, 'read the token files again');
      for (const listener of this.#listeners) listener();
    } catch (error) {
      if (!(error instanceof ServeError)) throw error;
      this.#log?.warn(
        { why: error.message },
        'the token files cannot be used; the previous tokens stay valid',
      );
    }
  };

  close(): void {
    for (const path of this.#paths) unwatchFile(path, this.reload);
  }

  get #paths(): readonly string[] {
    return [this.#settings.tokenFile, this.#settings.readTokenFile].filter((path) => path !== undefined);
  }
}

function readTokenLists({ token, tokenFile, readToken, readTokenFile }: TokenSettings): TokenLists {
  const full = readTokens('--token', token, tokenFile);
  const readOnly = readTokens('--read-token', readToken, readTokenFile);
  // A file that is empty for a moment, while it is written, must not open the cluster to everybody.
  if (tokenFile !== undefined && full.length === 0)
    throw new ServeError(`--token-file ${tokenFile} is empty: write one token on each line`);
  if ((readToken ?? readTokenFile) !== undefined && full.length === 0)
    throw new ServeError('--read-token needs a --token for clients that may write: give both');
  if (readOnly.some((candidate) => full.includes(candidate)))
    throw new ServeError('--read-token equals --token, so readers could write: choose another one');
  return { full, readOnly };
}

/** Returns the token of `flag`, or those in the file of `flag`-file. No error quotes a token. */
function readTokens(flag: string, token: string | undefined, path: string | undefined): readonly string[] {
  if (path === undefined) return token === undefined ? [] : [token];
  if (token !== undefined)
    throw new ServeError(
      `both ${flag} and ${flag}-file are given: put that token into the file, and leave ${flag} out`,
    );
  const lines = readText(flag, path)
    .split('\n')
    .map((line) => line.trim())
    // A comment is easy to guess, and so must not be a token.
    .map((line) => (line.startsWith('#') ? '' : line));
  const invalidIndex = lines.findIndex((line) => line !== '' && !PRINTABLE_ASCII.test(line));
  if (invalidIndex !== -1)
    throw new ServeError(`${path}:${invalidIndex + 1}: not a token; allowed: printable ASCII characters`);
  return lines.filter((line) => line !== '');
}

function readText(flag: string, path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw new ServeError(`${flag}-file cannot be read: ${getErrorMessage(error)}`, { cause: error });
  }
}
