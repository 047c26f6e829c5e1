import type { createStreams } from './streams.ts';
import type { Transfer } from './transfer.ts';

/** The parts of the simulated `fs` module that a file handle delegates to. */
export interface HandleModule {
  /** The promise variants of the `fs` functions, by name. */
  readonly calls: Readonly<Record<string, (...args: readonly unknown[]) => Promise<unknown>>>;
  readonly streams: ReturnType<typeof createStreams>;
}

/** The simulated counterpart of Node's `FileHandle`, returned by `open` in `fs/promises`. */
export class FileHandle {
  readonly #module: HandleModule;
  /** The file descriptor; -1 after `close`. */
  fd: number;

  constructor(module: HandleModule, fd: number) {
    this.#module = module;
    this.fd = fd;
  }

  async read(...args: readonly unknown[]): Promise<object> {
    const { byteCount, data } = (await this.#call('read', ...args)) as Transfer;
    return { bytesRead: byteCount, buffer: data };
  }

  async write(...args: readonly unknown[]): Promise<object> {
    const { byteCount, data } = (await this.#call('write', ...args)) as Transfer;
    return { bytesWritten: byteCount, buffer: data };
  }

  readFile(options?: unknown): Promise<unknown> {
    return this.#call('readFile', options);
  }

  writeFile(data: unknown, options?: unknown): Promise<unknown> {
    return this.#call('writeFile', data, options);
  }

  appendFile(data: unknown, options?: unknown): Promise<unknown> {
    return this.#call('appendFile', data, options);
  }

  stat(options?: unknown): Promise<unknown> {
    return this.#call('fstat', options);
  }

  truncate(size = 0): Promise<unknown> {
    return this.#call('ftruncate', size);
  }

  chmod(mode: unknown): Promise<unknown> {
    return this.#call('fchmod', mode);
  }

  chown(uid: unknown, gid: unknown): Promise<unknown> {
    return this.#call('fchown', uid, gid);
  }

  utimes(atime: unknown, mtime: unknown): Promise<unknown> {
    return this.#call('futimes', atime, mtime);
  }

  sync(): Promise<unknown> {
    return this.#call('fsync');
  }

  datasync(): Promise<unknown> {
    return this.#call('fdatasync');
  }

  async close(): Promise<void> {
    if (this.fd === -1) return;
    const closed = this.#call('close');
    this.fd = -1;
    await closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  createReadStream(options: object = {}): object {
    // The streams ignore the path if they get a descriptor.
    return new this.#module.streams.ReadStream('', { ...options, fd: this.fd });
  }

  createWriteStream(options: object = {}): object {
    return new this.#module.streams.WriteStream('', { ...options, fd: this.fd });
  }

  #call(name: string, ...args: readonly unknown[]): Promise<unknown> {
    const call = this.#module.calls[name];
    return call === undefined ? Promise.reject(new Error(`no function ${name}`)) : call(this.fd, ...args);
  }
}
