import test from 'ava';
import { findReplyStop } from '../../../../../src/tester/services/explain/trail/follow-messages.ts';

/** The client has sent its value on the connection `own`, and last reads from the given one. */
function findStop(connection: string) {
  const scenario = { hosts: [{}, { process: { use: 'workload' } }] };
  const events = [
    { kind: 'requested', request: 1, operation: { kind: 'put', key: 'k', value: 'apple' } },
    { kind: 'replied', request: 1 },
  ];
  const sockets = [
    { kind: 'write', tick: 1, host: 2, side: 'client', connection: 'own', bytes: 'PUT k apple' },
    { kind: 'write', tick: 2, host: 1, side: 'server', connection, bytes: 'OK' },
    { kind: 'read', tick: 9, host: 2, side: 'client', connection, byteCount: 2 },
  ].map((event) => ({ ...event, eventIndex: 0 }));
  return findReplyStop({ scenario, events, sockets }, { tick: 9, eventIndex: 1 });
}

test('the reply to another request is not taken for the acknowledgement of a write', (t) => {
  t.like(findStop('own'), { host: 1, tick: 2 });
  t.is(findStop('other'), undefined);
});
