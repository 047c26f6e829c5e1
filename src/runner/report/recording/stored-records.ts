import type { Key } from '../../../base/model/ids.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { formatVersion } from '../../../sim/trace/format/name.ts';
import { getStore } from '../../../store/simulated/store-node.ts';
import { openSimulation } from '../../run/simulation.ts';
import { createRecorder } from '../../run/trace.ts';

/** The record that a node holds for a key from `tick` on. */
export interface Holding {
  readonly tick: number;
  readonly node: number;
  /** The formatted version, or '' if the node has no record. */
  readonly version: string;
  /** Null for a tombstone or a missing record. */
  readonly value: string | null;
}

/** Samples of how many records, including tombstones, each host held. */
export interface RecordCounts {
  /** The sampled ticks. */
  readonly ticks: Int32Array<ArrayBuffer>;
  /** The count for sample `s` and host index `h` is at `s * hosts + h`. */
  readonly records: Int32Array<ArrayBuffer>;
  /** The number of hosts. */
  readonly hosts: number;
}

/** What the nodes stored during a run, for the player's charts and its view of a key's replicas. */
export interface StoredRecords {
  readonly counts: RecordCounts;
  /** For each key, the changes on all nodes in tick order. */
  readonly holdings: ReadonlyMap<string, readonly Holding[]>;
}

/** Maximum number of samples in `RecordCounts`. */
const MAX_SAMPLES = 400;

/** This many record lookups take a fraction of a second. */
const MAX_LOOKUPS = 10_000_000;

/** Whether it is cheap enough to follow all of these keys at once, rather than one key on demand. */
export function canFollowAllKeys({ hosts, endTick }: Scenario, keys: readonly string[]): boolean {
  return keys.length * hosts.length * endTick <= MAX_LOOKUPS;
}

/** Simulates a scenario, and samples after each tick what every host stores for these keys. */
export function simulateStoredRecords(scenario: Scenario, keys: readonly string[]): StoredRecords {
  const { endTick, hosts } = scenario;
  const sampleInterval = Math.max(1, Math.ceil(endTick / MAX_SAMPLES));
  const ticks: number[] = [];
  const recordCounts: number[] = [];
  const trackedKeys = keys.map((key) => ({
    key: key as Key,
    lastRecordByNode: new Map<number, unknown>(),
    holdings: [] as Holding[],
  }));
  const simulation = openSimulation(scenario, createRecorder());
  const { world } = simulation;
  while (!simulation.isOver) {
    const tick = world.now;
    simulation.playTick();
    const isSampled = tick % sampleInterval === 0;
    if (isSampled) ticks.push(tick);
    for (const { node, nodeId, state } of world.hosts) {
      const store = getStore(node);
      if (isSampled) recordCounts.push(state === 'crashed' ? 0 : (store?.allKeys().length ?? 0));
      for (const { key, lastRecordByNode, holdings } of trackedKeys) {
        const record = store?.getRecord(key);
        // Records are immutable, so the same object means that nothing has changed.
        if (lastRecordByNode.get(nodeId) === record) continue;
        lastRecordByNode.set(nodeId, record);
        const version = record === undefined ? '' : formatVersion(record.version);
        holdings.push({ tick, node: nodeId, version, value: record?.value ?? null });
      }
    }
  }
  return {
    counts: { ticks: Int32Array.from(ticks), records: Int32Array.from(recordCounts), hosts: hosts.length },
    holdings: new Map(trackedKeys.map(({ key, holdings }) => [key, holdings])),
  };
}
