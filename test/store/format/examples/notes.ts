import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { AnyNote } from '../../../../src/sim/trace/kinds.ts';
import { version } from './values.ts';

const node = nodeId(3);

/** Notes of every kind, with and without optional fields. */
export const NOTES: readonly AnyNote[] = [
  { kind: 'group-started' },
  { kind: 'join-requested', introducer: node },
  { kind: 'join-refused', introducer: node, cluster: 'shop' },
  { kind: 'member-joined', member: node },
  { kind: 'member-suspected', member: node },
  { kind: 'member-cleared', member: node },
  { kind: 'member-removed', member: node },
  { kind: 'owners-given-up', owners: [node], arcs: 2, of: 9 },
  { kind: 'epoch-adopted', epoch: 2, owners: [node] },
  { kind: 'epoch-adopted', epoch: 2, owners: [node], target: [nodeId(4), node] },
  {
    kind: 'operation-judged',
    request: requestId(7),
    verb: 'create',
    success: true,
    key: key('k'),
    value: 'v',
    version,
  },
  {
    kind: 'operation-decided',
    request: requestId(7),
    verb: 'read',
    success: false,
    key: key('k'),
    value: null,
    version: undefined,
    replicas: [node],
    copies: 2,
    cached: true,
  },
  { kind: 'records-sent', target: node, records: 4 },
  { kind: 'record-dropped', key: key('k') },
  { kind: 'losses-relearned', members: 3 },
  { kind: 'hint-kept', owner: node, key: key('k') },
  { kind: 'hint-dropped', owner: node, key: key('k'), reason: 'owner-left' },
  { kind: 'hints-sent', target: node, records: 4 },
  { kind: 'record-expired', key: key('k'), version },
  { kind: 'tombstone-purged', key: key('k'), version },
  { kind: 'value-refuted', key: key('k'), version },
  { kind: 'log-shortened', from: 900, to: 8 },
  { kind: 'record-evicted', key: key('k') },
  { kind: 'copy-kept', key: key('k'), prefetched: true },
  { kind: 'copy-kept', key: key('k'), prefetched: false },
  { kind: 'copy-evicted', key: key('k') },
  { kind: 'lease-waited-out', key: key('k'), holder: node },
  { kind: 'said', text: 'a line' },
  { kind: 'decided', matter: 'leader', outcome: '{"node":3}' },
];
