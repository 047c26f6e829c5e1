import { type DiskObserver, isRuntimeFile, UNLOGGED_CHANGE } from '../../../../sim/trace/disk-event.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { MAX_READ_BYTES } from '../file-inspector.ts';
import type { MappedFile } from '../mapped-file.ts';
import type { ServerProgram } from '../server-program.ts';

type Inspector = ReturnType<ServerProgram['inspectFiles']>;

/** On average, so much of a file is compared in a millisecond. A large file is therefore looked at less often. */
const BYTES_PER_TICK = 128 * 1024;

/**
 * The disk model finds a write through a mapping only at the next sync, or after seconds. By then the value may have been
 * acknowledged and lost. So an observer is shown such writes whenever the program sends something. The run does not change.
 */
export class MappingWatch {
  readonly #kernel: Kernel;
  readonly #observer: DiskObserver;
  readonly #inspector: Inspector;
  readonly #mapped: ReadonlyMap<number, MappedFile>;
  readonly #seen = new Map<
    number,
    { readonly pages: ReadonlyMap<number, string>; readonly nextTick: number }
  >();

  constructor(
    kernel: Kernel,
    observer: DiskObserver,
    inspector: Inspector,
    mapped: ReadonlyMap<number, MappedFile>,
  ) {
    this.#kernel = kernel;
    this.#observer = observer;
    this.#inspector = inspector;
    this.#mapped = mapped;
  }

  look(): void {
    const { now: tick, host } = this.#kernel;
    if (!this.#observer.followsChanges) return;
    for (const [inode, { size }] of this.#mapped) {
      const last = this.#seen.get(inode);
      if (last && tick < last.nextTick) continue;
      const whole = {
        kind: 'write',
        inode,
        offset: 0,
        length: size,
        oldSize: size,
        oldBytes: Buffer.of(),
      } as const;
      const path = this.#inspector.getPath(whole);
      if (isRuntimeFile(path)) continue;
      const pages = new Map<number, string>();
      this.#seen.set(inode, {
        pages,
        nextTick: tick + Math.floor(Math.min(size, MAX_READ_BYTES) / BYTES_PER_TICK),
      });
      for (const [offset, page] of this.#inspector.readPages(inode) ?? []) {
        const bytes = page.toString('latin1');
        pages.set(offset, bytes);
        if (bytes === last?.pages.get(offset)) continue;
        this.#observer.record({
          kind: 'write',
          tick,
          host,
          change: UNLOGGED_CHANGE,
          file: inode,
          path,
          offset,
          bytes,
          isMapped: true,
        });
      }
    }
  }
}
