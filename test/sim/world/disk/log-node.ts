import { key } from '../../../../src/base/model/ids.ts';
import type { DiskFault } from '../../../../src/sim/acts/host-controls.ts';
import type { Recovery } from '../../../../src/sim/world/disk/disk-content.ts';
import type { DueWrite, HostDisk } from '../../../../src/sim/world/disk/host-disk.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';

export function entry(name: string): LogEntry {
  return { kind: 'drop', key: key(name) };
}

/** A small node with a simulated clock: it appends names, and acknowledges each when it is durable. */
export class LogNode {
  /** Names that this incarnation and earlier ones have acknowledged, with the tick. */
  readonly acknowledged: { readonly name: string; readonly at: number }[] = [];
  readonly disk: HostDisk;
  now = 0;
  #names: string[] = [];
  #nextIndex = 0;
  readonly #events: Pick<DueWrite, 'durableAt' | 'index'>[] = [];

  constructor(disk: HostDisk) {
    this.disk = disk;
  }

  append(name: string): void {
    const index = this.#nextIndex;
    this.#nextIndex += 1;
    this.#names[index] = name;
    const durableAt = this.disk.append(index, entry(name), this.now);
    if (durableAt !== undefined) this.#events.push({ durableAt, index });
    this.#settle();
  }

  set(fault: DiskFault): void {
    this.#events.push(...this.disk.applyFault(fault, this.now));
    this.#settle();
  }

  /** Advances the clock to tick `until`, and processes all events up to then. */
  run(until: number): void {
    while (this.now < until) {
      this.now += 1;
      this.#settle();
    }
  }

  crash(): void {
    this.disk.crash(this.now);
    this.#names = [];
  }

  restart(): Recovery {
    const recovery = this.disk.recover();
    this.#nextIndex = recovery.nextIndex;
    return recovery;
  }

  get acknowledgedNames(): readonly string[] {
    return this.acknowledged.map(({ name }) => name);
  }

  #settle(): void {
    for (const { durableAt, index } of [...this.#events]) {
      if (durableAt !== this.now) continue;
      this.#events.splice(
        this.#events.findIndex((event) => event.durableAt === durableAt && event.index === index),
        1,
      );
      const next = this.disk.completeEntry(index, this.now);
      if (next === undefined) continue;
      this.#events.push(...next);
      this.acknowledged.push({ name: this.#names[index] ?? 'forgotten', at: this.now });
    }
  }
}

export function namesIn(recovery: Recovery): readonly string[] {
  return recovery.entries.flatMap((found) => (found.kind === 'drop' ? [found.key] : []));
}
