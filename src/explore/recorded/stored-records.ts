import type { Key } from '../../core/ids.ts';
import { openSimulation } from '../../hosted/simulate.ts';
import { getStore } from '../../hosted/store/store-node.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { versionName } from '../../trace/format/name.ts';
import { Recorder } from '../../trace/recorder.ts';

/** The record that a node has of a key, from a tick on. */
export interface Holding {
  readonly tick: number;
  readonly node: number;
  /** Its version as text; '' if the node holds nothing. */
  readonly version: string;
  /** null: a tombstone, or nothing. */
  readonly value: string | null;
}

/** How many records each host held at the end of a tick: records of all keys, with tombstones. */
export interface RecordCounts {
  readonly ticks: Int32Array<ArrayBuffer>;
  /** By tick, then by host. */
  readonly records: Int32Array<ArrayBuffer>;
  readonly hosts: number;
}

/** The records that the nodes of a store had at each time of a run. */
export interface StoredRecords {
  readonly counts: RecordCounts;
  /** By key, in the order of time. */
  readonly holdings: ReadonlyMap<string, readonly Holding[]>;
}

/** The records are counted at most this many times in a run. */
const MAX_COUNTS = 400;

/** This many record lookups take a fraction of a second. */
const MAX_LOOKUPS = 10_000_000;

/** Whether tracking all these keys is cheap enough to do when only one was requested. */
export function canFollow({ hosts, endTick }: Scenario, keys: readonly string[]): boolean {
  return keys.length * hosts.length * endTick <= MAX_LOOKUPS;
}

/** Simulates a scenario, and samples after each tick what every host stores for these keys. */
export function followRecords(scenario: Scenario, keys: readonly string[]): StoredRecords {
  const { endTick, hosts } = scenario;
  const interval = Math.max(1, Math.ceil(endTick / MAX_COUNTS));
  const ticks: number[] = [];
  const records: number[] = [];
  const followed = keys.map((key) => ({
    key: key as Key,
    last: new Map<number, unknown>(),
    found: [] as Holding[],
  }));
  const simulation = openSimulation(scenario, new Recorder());
  const { world } = simulation;
  while (!simulation.isOver) {
    const tick = world.now;
    simulation.playTick();
    const isCounted = tick % interval === 0;
    if (isCounted) ticks.push(tick);
    for (const { node, nodeId, state } of world.hosts) {
      const store = getStore(node);
      if (isCounted) records.push(state === 'crashed' ? 0 : (store?.heldKeys().length ?? 0));
      for (const { key, last, found } of followed) {
        const record = store?.getRecord(key);
        if (last.get(nodeId) === record) continue;
        last.set(nodeId, record);
        const version = record === undefined ? '' : versionName(record.version);
        found.push({ tick, node: nodeId, version, value: record?.value ?? null });
      }
    }
  }
  return {
    counts: { ticks: Int32Array.from(ticks), records: Int32Array.from(records), hosts: hosts.length },
    holdings: new Map(followed.map(({ key, found }) => [key, found])),
  };
}
