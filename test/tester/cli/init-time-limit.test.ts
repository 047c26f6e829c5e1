import test from 'ava';
import { finishStore } from '../../../src/tester/cli/init/store/save-store.ts';

test("a time limit does not refute the owner's requests", (t) => {
  const text = `services: { db: { command: db, port: 80 } }
workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }\n`;
  const explain = (blamed) => finishStore({ text }, { kind: 'guessed', blamed, reason: 'no result' }, []);
  t.like(explain('time'), {
    problem: 'The requests may be right, but no result.',
    field: ['services', 'db', 'command'],
  });
  t.deepEqual(explain('read').field, ['workload', 'tcp', 'read']);
});
