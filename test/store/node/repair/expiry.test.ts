import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { LoneNode } from '../lone-node.ts';

const LOCK = key('lock');

test('a value expires in time even after failed attempts to replace it', (t) => {
  const node = new LoneNode(1, 1, { ...DRILL, rememberMembers: false, replicas: 1, quorum: 1 });
  node.start();
  /** One write to disk may cause the next: promise, proposal, tombstone. */
  const sync = () => {
    for (let nth = 0; nth < 3; nth += 1) node.syncDisk();
  };
  const create = (request: number, value: string) => {
    node.request(request, { kind: 'create', key: LOCK, value, ttl: ticks(100), level: 'cas' });
    sync();
  };
  create(1, 'mine');
  create(2, 'yours');
  const look = () => {
    node.elapse(TIMERS.expiry);
    sync();
    return node.node.getRecord(LOCK)?.value;
  };
  node.now = 99;
  t.is(look(), 'mine');
  node.now = 100;
  t.is(look(), null);
});

test('values that expire together are deleted in several steps', (t) => {
  const settings = { ...DRILL, rememberMembers: false, replicas: 1, quorum: 1, offersAtOnce: 2 };
  const node = new LoneNode(1, 1, settings);
  node.start();
  const names = ['a', 'b', 'c', 'd', 'e'].map(key);
  for (const [nth, name] of names.entries())
    node.request(nth, { kind: 'put', key: name, value: 'v', ttl: ticks(100), level: 'quorum' });
  node.syncDisk();
  node.now = 100;
  const deleted = [1, 2, 3].map(() => {
    const goesOn = node
      .elapse(TIMERS.expiry)
      .some(
        (one) =>
          one.kind === 'set-timer' &&
          one.after === settings.stabilizeDelayTicks &&
          one.timer === TIMERS.expiry,
      );
    node.syncDisk();
    return [names.filter((name) => node.node.getRecord(name)?.value === null).length, goesOn];
  });
  t.deepEqual(deleted, [
    [2, true],
    [4, true],
    [5, false],
  ]);
});
