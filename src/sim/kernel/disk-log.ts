import type { Recovery } from '../world/disk/disk-content.ts';
import type { HostDisk } from '../world/disk/host-disk.ts';
import type { HostEffects } from '../world/hosted-node.ts';

/** The disk of a host as its kernel sees it: a log of JSON entries, which become durable in order. */
export class DiskLog {
  /** The entries that were durable when the host booted. A corrupted one is undefined. */
  readonly saved: readonly unknown[];
  readonly #disk: HostDisk;
  readonly #effects: HostEffects;
  #nextIndex: number;
  readonly #onDurable = new Map<number, () => void>();

  constructor(disk: HostDisk, { entries, nextIndex }: Recovery, effects: HostEffects) {
    this.saved = entries.map((entry): unknown =>
      entry.kind === 'guest' ? JSON.parse(entry.text) : undefined,
    );
    this.#disk = disk;
    this.#effects = effects;
    this.#nextIndex = nextIndex;
  }

  get isFull(): boolean {
    return this.#disk.isFull;
  }

  /** Whether nothing has been saved on this disk, in this boot or an earlier one. */
  get isBlank(): boolean {
    return this.#nextIndex === 0;
  }

  save(entry: unknown, onDurable?: () => void): void {
    if (onDurable !== undefined) this.#onDurable.set(this.#nextIndex, onDurable);
    this.#effects.append(this.#nextIndex, { kind: 'guest', text: JSON.stringify(entry) });
    this.#nextIndex += 1;
  }

  /** Called when all entries up to `lastIndex` have become durable. */
  handleDurable(lastIndex: number): void {
    for (const [index, callback] of this.#onDurable) {
      if (index > lastIndex) return;
      this.#onDurable.delete(index);
      callback();
    }
  }
}
