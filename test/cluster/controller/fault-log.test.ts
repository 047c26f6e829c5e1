import test from 'ava';
import { FaultLog } from '../../../src/cluster/controller/fault-log.ts';

test('a fault lasts until its node is up again, however often its process fails to start meanwhile', (t) => {
  const log = new FaultLog();
  log.record(1, 'up', 0);
  log.record(1, 'down', 10);
  log.record(1, 'starting', 20);
  log.record(1, 'up', 30);
  log.record(2, 'paused', 40);
  t.deepEqual(log.recentFaults(50), [
    { node_id: 2, kind: 'paused', since: 40, until: null },
    { node_id: 1, kind: 'ended', since: 10, until: 30 },
  ]);
});

test('a paused node that is killed is down from then on, and faults are forgotten after an hour', (t) => {
  const log = new FaultLog();
  log.record(1, 'paused', 10);
  log.record(1, 'down', 20);
  log.record(1, 'up', 30);
  t.deepEqual(
    log.recentFaults(40).map(({ kind, since, until }) => [kind, since, until]),
    [
      ['ended', 20, 30],
      ['paused', 10, 20],
    ],
  );
  t.deepEqual(log.recentFaults(3_600_040), []);
});

test('a fault ends when its node is gone, and a loss stays until all keys are lost', (t) => {
  const log = new FaultLog();
  log.record(1, 'down', 10);
  log.record(1, 'gone', 20);
  t.like(log.recentFaults(30), [{ until: 20 }]);
  for (const now of [30, 40]) log.recordLoss(1, now);
  t.deepEqual(log.losses, [{ node_id: 1, at: 30 }]);
  log.recordLoss(null, 50);
  t.deepEqual(log.losses, [{ node_id: null, at: 50 }]);
});
