import test from 'ava';
import { requestId } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { STORAGES } from '../../../../src/cluster/server/storage/engine.ts';
import { openEngine } from '../../../../src/cluster/server/storage/engines.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { AgreedNode } from '../../../store/node/ownership/agreed-node.ts';
import { sends } from '../../../store/node/recorded-effects.ts';
import { recordAt, SOME_KEY } from '../../../store/node/replication/records.ts';
import { readLog } from './read-log.ts';

const floor = recordAt(9).version;

function startReplica(entries: readonly LogEntry[]): AgreedNode {
  const replica = new AgreedNode(entries, [1, 2, 3], { retireIntervalTicks: ticks(10) });
  replica.start();
  replica.syncDisk();
  replica.admit(2, 3);
  return replica;
}

for (const storage of STORAGES)
  for (const place of ['log', 'snapshot'])
    test(`${storage}: a ballot floor in the ${place} refuses a late ballot after a restart`, async (t) => {
      const entries = startReplica([])
        .receive(2, { kind: 'retire', incarnation: 1, round: 1, floor, keys: [SOME_KEY] })
        .flatMap((effect) => (effect.kind === 'append' ? [effect.entry] : []));
      const folder = temporaryFolder(t);
      const engine = await openEngine(storage, folder);
      await engine.recover();
      await engine.write(0, entries);
      const state = new DurableState();
      for (const entry of entries) state.apply(entry);
      if (place === 'snapshot') await engine.writeSnapshot(entries.length, state.toEntries());
      await engine.close();

      const reopened = await openEngine(storage, folder);
      const replica = startReplica((await readLog(reopened)).entries);
      await reopened.close();
      const propose = (counter: number) => {
        const [request, record] = [requestId(counter), recordAt(counter)];
        return sends([
          ...replica.receive(2, { kind: 'prepare', request, key: SOME_KEY, ballot: record.version }),
          ...replica.receive(2, { kind: 'accept', request, verb: 'put', record, replicas: [] }),
          ...replica.syncDisk(),
        ]).map(({ message }) => ('higher' in message ? message.higher : message.kind));
      };
      t.deepEqual(propose(8), [floor, floor]);
      t.deepEqual(replica.heldKeys, []);
      t.deepEqual(propose(10), ['promised', 'accepted']);
    });
