import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Operation, OperationResult } from '../../../../src/base/model/operation.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import type { TraceEvent } from '../../../../src/sim/trace/event.ts';
import { createTimerId } from '../../../../src/store/node/timer.ts';
import { record, tombstone, version } from './values.ts';

const at = { tick: tick(50), node: nodeId(2) };
const request = requestId(7);
const k = key('k');

const OPERATIONS: readonly Operation[] = [
  { kind: 'create', key: k, value: 'v' },
  { kind: 'read', key: k, level: 'one' },
  { kind: 'update', key: k, value: 'v', sloppy: true },
  { kind: 'put', key: k, value: 'v', ttl: ticks(9), level: 'cas', token: { id: 'a', repeated: true } },
  { kind: 'delete', key: k, token: { id: 'a', repeated: false }, sloppy: false },
  { kind: 'cas', key: k, expected: null, value: 'v', ttl: ticks(9), level: 'linearizable' },
  { kind: 'cas', key: k, expected: 'v', value: null, token: { id: 'a', repeated: false } },
];

const OUTCOMES: readonly OperationResult[] = [
  { kind: 'ok', value: null },
  { kind: 'ok', value: 'v', expires: tick(99) },
  { kind: 'failed', reason: 'mismatch' },
  { kind: 'failed', reason: 'token-reused' },
  { kind: 'unknown', reason: 'partial-write' },
];

const OF_HOSTS: readonly TraceEvent[] = [
  { kind: 'host-created', ...at },
  { kind: 'host-started', ...at },
  { kind: 'host-crashed', ...at },
  { kind: 'host-paused', ...at },
  { kind: 'host-resumed', ...at },
  { kind: 'host-slowed', ...at, byTicks: 3 },
  { kind: 'host-slowed', ...at, byTicks: 0 },
  { kind: 'clock-changed', ...at, fault: 'jumps by 3' },
  { kind: 'disk-changed', ...at, fault: 'is full' },
  { kind: 'disk-damaged', ...at, torn: 1, rotten: 2 },
  { kind: 'fault-installed', tick: tick(50), fault: 3, name: 'loss' },
  { kind: 'fault-installed', tick: tick(50), fault: 3, name: 'partition', groups: [[1, 2], [3]] },
  { kind: 'fault-removed', tick: tick(50), fault: 3 },
  { kind: 'healed', tick: tick(50) },
  { kind: 'loss-changed', tick: tick(50), loss: { numerator: 1, denominator: 10 } },
  { kind: 'loss-changed', tick: tick(50), loss: { numerator: 0, denominator: 1 } },
  { kind: 'act-skipped', tick: tick(50), act: 'fail', reason: 'nobody' },
  {
    kind: 'surveyed',
    ...at,
    members: [1, 2],
    records: [
      { ...record, replicas: [nodeId(1)] },
      { ...tombstone, replicas: [] },
    ],
  },
];

const OF_CLIENTS: readonly TraceEvent[] = [
  ...OPERATIONS.map(
    (operation): TraceEvent => ({ kind: 'requested', ...at, request, operation, expected: 'v', client: 4 }),
  ),
  { kind: 'requested', ...at, request, operation: { kind: 'read', key: k }, expected: null },
  { kind: 'gave-up', tick: tick(50), request, client: 4 },
  ...OUTCOMES.map((outcome): TraceEvent => ({ kind: 'replied', ...at, request, outcome })),
  { kind: 'keys-requested', ...at, request, listing: { prefix: 'a', after: undefined, limit: 3 }, client: 4 },
  { kind: 'keys-requested', ...at, request, listing: { prefix: '', after: k, limit: 3 }, client: 4 },
  { kind: 'keys-replied', ...at, request, page: { kind: 'ok', keys: [k], next: undefined } },
  { kind: 'keys-replied', ...at, request, page: { kind: 'ok', keys: [], next: k } },
  { kind: 'keys-replied', ...at, request, page: { kind: 'failed', reason: 'unavailable' } },
  { kind: 'watch-opened', ...at, watch: request, selection: { prefix: 'k', isSingleKey: true }, client: 4 },
  {
    kind: 'watch-opened',
    ...at,
    watch: request,
    selection: { prefix: '' },
    after: [{ member: nodeId(1), incarnation: 2, upTo: 3 }],
    client: 4,
  },
  { kind: 'watch-told', ...at, watch: request, told: { kind: 'changed', key: k, value: 'v', version } },
  {
    kind: 'watch-told',
    ...at,
    watch: request,
    told: { kind: 'changed', key: k, value: null, version: undefined },
  },
  {
    kind: 'watch-told',
    ...at,
    watch: request,
    told: { kind: 'reached', position: [{ member: nodeId(1), incarnation: 2, upTo: 3 }] },
  },
  { kind: 'watch-closed', ...at, watch: request },
];

const to = nodeId(3);

const OF_PACKETS: readonly TraceEvent[] = [
  { kind: 'sent', ...at, to, message: { kind: 'ring-wanted' } },
  { kind: 'sent', ...at, to, message: { kind: 'guest', text: '{"a":[1]}' } },
  { kind: 'dropped', ...at, to, message: { kind: 'ring-wanted' }, reason: 'queue-full' },
  { kind: 'received', ...at, from: to, message: { kind: 'ring-wanted', inEpoch: 4 } },
  { kind: 'elapsed', ...at, timer: createTimerId('operation', 7) },
  { kind: 'elapsed', ...at, timer: createTimerId('gossip') },
  { kind: 'elapsed', ...at, timer: createTimerId('gossip'), name: 'election' },
  { kind: 'appended', ...at, index: 9 },
];

/** Events of every kind except notes, with and without optional fields. */
export const EVENTS: readonly TraceEvent[] = [...OF_HOSTS, ...OF_CLIENTS, ...OF_PACKETS];
