/** A connection to a server. Its calls block while the simulation goes on. */
export interface Wire {
  write(bytes: Buffer): void;
  /** @throws StoreError if the bytes do not come */
  read(byteCount: number): Buffer;
  readLine(): string;
}

/** How to log in. */
export interface Account {
  readonly user: string | undefined;
  readonly password: string;
  /** The first bytes that the application has sent on each of its connections to the server. */
  readonly greetings: readonly Buffer[];
}

/** Why a store cannot be read. */
export class StoreError extends Error {
  /** The server's code, if it has refused something. */
  readonly code: string | undefined;

  constructor(message: string | undefined, code?: string) {
    super(message);
    this.code = code;
  }
}

/** Returns undefined if the server refuses: with this code, if one is given. */
export function unlessRefused<Result>(ask: () => Result, code?: string): Result | undefined {
  try {
    return ask();
  } catch (error) {
    if (error instanceof StoreError && error.code !== undefined && error.code === (code ?? error.code))
      return undefined;
    throw error;
  }
}

export function encodeInt32(value: number, order: 'BE' | 'LE'): Buffer {
  const bytes = Buffer.alloc(4);
  bytes[`writeInt32${order}`](value);
  return bytes;
}
