import type { Dice } from '../../../../base/lib/random.ts';
import type { Ratio } from '../../../../base/lib/ratio.ts';
import type { DiskState } from '../../../../sim/trace/crash-form.ts';
import type { AnyLogEntry } from '../../../../sim/trace/kinds.ts';
import type { Recovery } from '../../../../sim/world/disk/disk-content.ts';
import type { HostDisk } from '../../../../sim/world/disk/host-disk.ts';
import type { HostEffects } from '../../../../sim/world/hosted-node.ts';

const MAX_USUAL_LATENCY_MS = 2;
/** On a faulty disk, one in this many file calls is slow. */
const CALLS_PER_SPIKE = 4;
/** A slow call takes from 4 ms to about 1 s, and each doubling is equally likely. */
const SPIKE_FLOORS_MS = [4, 8, 16, 32, 64, 128, 256, 512];

/** The disk of a host as its kernel sees it: a log of JSON entries, which become durable in order. */
export class DiskLog {
  /** The entries that were durable when the host booted. A corrupted one is undefined. */
  readonly saved: readonly unknown[];
  /** Returns the entries that still reach the disk when the power fails. */
  onPowerFailure: (unsynced?: DiskState) => readonly unknown[] = () => [];
  /** When the host's service last started. What an earlier process has written is never the `newest` write. */
  startTick = 0;
  /** The share of real files that is to be corrupted before a program sees them. */
  rot: Ratio | undefined;
  readonly #disk: HostDisk;
  readonly #effects: HostEffects;
  #nextIndex: number;
  readonly #onDurable = new Map<number, () => void>();

  constructor(disk: HostDisk, { entries, nextIndex }: Recovery, effects: HostEffects) {
    this.saved = parseEntries({ entries });
    this.rot = disk.takeRot();
    this.#disk = disk;
    this.#effects = effects;
    this.#nextIndex = nextIndex;
  }

  get isFull(): boolean {
    return this.#disk.isFull;
  }

  get isStalled(): boolean {
    return this.#disk.isStalled;
  }

  get tearsWrites(): boolean {
    return this.#disk.tearsAtCrash;
  }

  /** The error of a sync that starts now. */
  get syncError(): 'EIO' | undefined {
    return this.#disk.failsSyncs ? 'EIO' : undefined;
  }

  /** Draws how many milliseconds a file call takes, apart from any sync. Under a disk fault it has a long tail. */
  drawCallLatency(dice: Dice): number {
    if (!this.#disk.hasFault || dice.below(CALLS_PER_SPIKE) > 0) return dice.below(MAX_USUAL_LATENCY_MS + 1);
    const floorMs = dice.pick(SPIKE_FLOORS_MS);
    return floorMs + dice.below(floorMs);
  }

  /** Whether nothing has been saved on this disk, in this boot or an earlier one. */
  get isBlank(): boolean {
    return this.#nextIndex === 0;
  }

  save(entry: unknown, onDurable?: () => void): void {
    if (onDurable !== undefined) this.#onDurable.set(this.#nextIndex, onDurable);
    this.#effects.append(this.#nextIndex, encode(entry));
    this.#nextIndex += 1;
  }

  /** Called when the power fails. Returns what the disk still stores. */
  losePower(unsynced?: DiskState): readonly AnyLogEntry[] {
    return this.onPowerFailure(unsynced).map(encode);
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

function encode(entry: unknown): AnyLogEntry {
  return { kind: 'guest', text: JSON.stringify(entry) };
}

export function parseEntries({ entries }: Pick<Recovery, 'entries'>): readonly unknown[] {
  return entries.map((entry): unknown => (entry.kind === 'guest' ? JSON.parse(entry.text) : undefined));
}
