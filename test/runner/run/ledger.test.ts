import test from 'ava';
import { ClientHistory } from '../../../src/runner/run/client-history.ts';
import { doubtUnjudged, keepLedger } from '../../../src/runner/run/recovery/ledger.ts';
import { StoreTrace } from '../../../src/store/checks/store-trace.ts';

const OPERATIONS = [
  ['put', { kind: 'ok', value: 'a' }],
  ['read', { kind: 'ok', value: 'a' }],
  ['put', { kind: 'unknown', reason: 'timeout' }],
  ['read', { kind: 'failed', reason: 'unavailable' }],
];

function account(rows, expectations = []) {
  const [trace, clients] = [new StoreTrace(), new ClientHistory('register')];
  for (const [request, [kind, outcome]] of OPERATIONS.entries())
    for (const event of [
      { kind: 'requested', client: 1, operation: { kind, key: 'k0', ...(kind === 'put' && { value: 'a' }) } },
      { kind: 'replied', outcome },
    ].map((fields) => ({ ...fields, request, node: 1, tick: request })))
      for (const collector of [trace, clients]) collector.add(event);
  const workload = { kind: 'registers', target: ['db'], reads: { numerator: 1, denominator: 2 } };
  return keepLedger({ scenario: { hosts: [{ process: {} }], workload, expectations }, trace, clients }, rows);
}

const OTHERS = { operations: 4, judged: {}, excused: {}, unknown: 1, errors: 1, unjudged: 0 };

test('an answer is judged by a checker, or excused by a line', (t) => {
  t.deepEqual(account([{ checker: 'register' }]), { ...OTHERS, judged: { register: 2 } });
  t.deepEqual(account([], [{ checker: 'register', wanted: 'unchecked' }]), {
    ...OTHERS,
    excused: { 'register: unchecked': 2 },
  });
});

test('a read of the load is excused by a model that compares only the last reads', (t) => {
  t.deepEqual(account([{ checker: 'register' }], [{ checker: 'register', wanted: 'convergent' }]), {
    ...OTHERS,
    judged: { register: 1 },
    excused: { 'register: convergent': 1 },
  });
});

test('any other answer makes the run undecided', (t) => {
  const ledger = account([{ checker: 'register', vacuous: true }]);
  t.deepEqual(ledger, { ...OTHERS, unjudged: 2 });
  t.like(doubtUnjudged(ledger), [{ checker: 'workload', verdict: 'undecided', met: false }]);
});
