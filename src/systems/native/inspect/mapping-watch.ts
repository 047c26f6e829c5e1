import type { FileInspector } from '../../../sim/kernel/disk/disk-reporter.ts';
import type { Kernel } from '../../../sim/kernel/kernel.ts';
import { type DiskObserver, isRuntimeFile, UNLOGGED_CHANGE } from '../../../sim/trace/disk-event.ts';
import type { MappedFile } from '../mapped-file.ts';
import type { FileChange } from '../undo-log.ts';

const PAGE_BYTES = 4096;
/** On average, so much of a file is compared in a millisecond. A large file is therefore looked at less often. */
const BYTES_PER_TICK = 128 * 1024;

/**
 * The disk model finds a write through a mapping only at the next sync, or after seconds. By then the value may have been
 * acknowledged and lost. So an observer is shown such writes whenever the program sends something. The run does not change.
 */
export class MappingWatch {
  readonly #kernel: Kernel;
  readonly #observer: DiskObserver;
  readonly #inspector: FileInspector<FileChange>;
  readonly #mapped: ReadonlyMap<number, MappedFile>;
  readonly #seen = new Map<number, { readonly content: string; readonly tick: number }>();

  constructor(
    kernel: Kernel,
    observer: DiskObserver,
    inspector: FileInspector<FileChange>,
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
      const last = this.#seen.get(inode) ?? { content: '', tick };
      if (tick - last.tick < Math.floor(last.content.length / BYTES_PER_TICK)) continue;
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
      const content = this.#inspector.readBytes(whole);
      this.#seen.set(inode, { content, tick });
      for (let offset = 0; offset < content.length; offset += PAGE_BYTES) {
        const bytes = content.slice(offset, offset + PAGE_BYTES);
        if (bytes === last.content.slice(offset, offset + PAGE_BYTES)) continue;
        // A slice would keep the whole content in memory.
        const copy = Buffer.from(bytes, 'latin1').toString('latin1');
        this.#observer.record({
          kind: 'write',
          tick,
          host,
          change: UNLOGGED_CHANGE,
          file: inode,
          path,
          offset,
          bytes: copy,
        });
      }
    }
  }
}
