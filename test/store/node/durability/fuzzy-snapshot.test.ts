import test from 'ava';
import * as fc from 'fast-check';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { disguise } from '../../../../src/store/node/durability/disguised-entry.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';

const KEYS = ['a', 'b', 'c', 'd'].map(key);
const step = fc.tuple(
  fc.constantFrom('put', 'delete', 'consensus put', 'consensus delete', 'promise', 'date', 'read', 'read'),
  fc.constantFrom(...KEYS),
);

function toEntries(
  [kind, name]: readonly [string, (typeof KEYS)[number]],
  counter: number,
): readonly LogEntry[] {
  const version = { counter, writer: nodeId(1), incarnation: 1 };
  const record = { key: name, version, value: kind.endsWith('put') ? `v${counter}` : null };
  const promise: LogEntry = { kind: 'promise', key: name, ballot: version };
  if (kind === 'read') return [];
  if (kind === 'date') return [disguise({ kind: 'tombstone-date', date: counter })];
  if (kind === 'promise') return [promise];
  if (!kind.startsWith('consensus')) return [{ kind: 'put', record }];
  return [promise, { kind: 'put', record: { ...record, lineage: { recent: [{ id: 'w', version }] } } }];
}

const describe = (state: DurableState) => ({
  keys: KEYS.map((name) => [
    state.records.get(name),
    state.promises.get(name),
    state.getImpliedPromise(name),
  ]),
  ages: Object.fromEntries(
    Array.from(state.tombstoneAges.listOldestFirst(), ({ key: name, date }) => [name, date]),
  ),
  unusedPromises: [...state.unusedPromises].sort(),
  bytes: state.bytes,
});

test('a snapshot that is read between later entries leads to the same records, promises and ages', async (t) => {
  const steps = fc.array(step, { maxLength: 20, size: 'max' });
  await fc.assert(
    fc.property(steps, steps, (before, after) => {
      const state = new DurableState();
      for (const [index, one] of before.entries())
        for (const entry of toEntries(one, 1 + index)) state.apply(entry);
      const reader = Iterator.from(state.toSnapshot());
      const [snapshot, log]: [LogEntry[], LogEntry[]] = [[], []];
      for (const [index, one] of after.entries()) {
        const next = one[0] === 'read' ? reader.next().value : undefined;
        if (next !== undefined) snapshot.push(next);
        for (const entry of toEntries(one, 100 + index)) {
          state.apply(entry);
          log.push(entry);
        }
      }
      const recovered = new DurableState();
      for (const entry of [...snapshot, ...reader, ...log]) recovered.apply(entry);
      t.deepEqual(describe(recovered), describe(state));
    }),
    { seed: 1, numRuns: 200 },
  );
});
