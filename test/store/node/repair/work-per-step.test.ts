/** A step takes no simulated time, so no checker of a trace sees one that is too long. These tests count its work. */
import test from 'ava';
import { PackedRecords } from '../../../../src/base/packed/packed-records.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import { Node } from '../../../../src/store/node/node.ts';
import { RecordStore } from '../../../../src/store/node/replication/record-store.ts';
import { RingView } from '../../../../src/store/node/ring/ring-view.ts';
import { getStore } from '../../../../src/store/simulated/store-node.ts';
import { type Draft, plainScenario } from '../../../sim/world/plain-scenario.ts';
import { manyKeys } from './pair.ts';

const KEYS = manyKeys(1_500);
const WINDOW = 16;
const CHANGED_AT = 700;
const LAST = { kind: 'numbers', numbers: [4] } as const;

let lookups = 0;
let mostLookups = 0;

/** Calls `before` and `after` around each call of a method. */
function observe(prototype: object, name: string, before: () => void, after = () => {}): void {
  const original = Reflect.get(prototype, name) as (...args: unknown[]) => unknown;
  Reflect.set(prototype, name, function (this: unknown, ...args: unknown[]) {
    before();
    const result = original.apply(this, args);
    after();
    return result;
  });
}

const countLookup = () => {
  lookups += 1;
};
const beginStep = () => {
  lookups = 0;
};
const endStep = () => {
  mostLookups = Math.max(mostLookups, lookups);
};
observe(RecordStore.prototype, 'getDurable', countLookup);
observe(RingView.prototype, 'getReplicas', countLookup);
for (const name of ['delete', 'getOutline', 'getOutlineAt'])
  observe(PackedRecords.prototype, name, countLookup);
const { addListener } = DurableState.prototype;
DurableState.prototype.addListener = function (onChanged, onCleared) {
  const countChange: typeof onChanged = (key, before, after, row) => {
    if (after === undefined) countLookup();
    onChanged(key, before, after, row);
  };
  addListener.call(this, countChange, onCleared);
};
for (const name of ['step', 'receive']) observe(Node.prototype, name, beginStep, endStep);

const CHANGES: Readonly<Record<string, { readonly owners: number; readonly drafts: readonly Draft[] }>> = {
  'a join': { owners: 5, drafts: [] },
  'a leave': { owners: 3, drafts: [{ kind: 'leave', at: CHANGED_AT, hosts: LAST }] },
  'the removal of a dead node': {
    owners: 3,
    drafts: [
      { kind: 'crash', at: CHANGED_AT, hosts: LAST },
      { kind: 'dismiss', at: CHANGED_AT + 10, hosts: LAST },
    ],
  },
  'the recovery from an older disk': {
    owners: 4,
    drafts: [
      { kind: 'crash', at: CHANGED_AT, hosts: LAST },
      { kind: 'restart', at: CHANGED_AT + 10, hosts: LAST, disk: { kind: 'older', ticks: 300 } },
    ],
  },
};

for (const [name, { owners, drafts }] of Object.entries(CHANGES))
  test.serial(`no step of ${name} works on all keys`, (t) => {
    const writes = KEYS.map(
      (key, request): Draft => ({
        kind: 'request',
        at: 300 + (request % 300),
        request,
        expected: 'v',
        operation: { kind: 'put', key, value: 'v' },
      }),
    );
    const joiner = { number: 5, startTick: CHANGED_AT, introducer: false, joins: true } as const;
    const scenario = plainScenario(4, [...writes, ...drafts], {
      profile: 'drill',
      grading: undefined,
      settings: { offersAtOnce: WINDOW },
      hosts: [...plainScenario(4, []).hosts, ...(owners === 5 ? [joiner] : [])],
      endTick: 3_000,
    });
    mostLookups = 0;
    const stores = simulate(scenario)
      .world.liveHosts()
      .flatMap((host) => getStore(host.node) ?? []);
    t.is(stores[0]?.members().length, owners);
    t.is(stores.flatMap((store) => store.allKeys()).length, 3 * KEYS.length);
    t.log(mostLookups);
    // Each node has at least 900 keys, and looks at a key more than once.
    t.true(mostLookups > WINDOW && mostLookups < 900, `${mostLookups} lookups in one step`);
  });
