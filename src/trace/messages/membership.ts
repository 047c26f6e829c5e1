import type { SingleMessage } from '../../core/message.ts';
import { text, uint } from '../fields/basic.ts';
import { optional } from '../fields/compound.ts';
import { node, seat } from '../fields/ids.ts';
import { heartbeatsField, memberRecordsField as records, wavesField } from '../fields/members.ts';
import type { Table } from '../fields/table.ts';
import { nodeName } from '../format/name.ts';
import { formatMembers } from '../format/record.ts';

/** The sender's cluster name, so that nodes of other clusters can be refused. */
const cluster = optional(text);

/**
 * Wire codes, fields and trace texts for the messages of the three failure detectors: heartbeat gossip, waves
 * and SWIM (from `probe` on). The message types are documented in `core`.
 */
export const MEMBERSHIP_MESSAGES = {
  join: {
    code: 0,
    fields: {
      incarnation: uint,
      beat: uint,
      // The seat (zone and weight) is hashed by XOR, because recorded digests depend on it.
      seat: optional({ ...seat, digest: (hash, value) => hash ^ value }),
      cluster,
    },
    text: ({ incarnation, beat }) => `join (incarnation ${incarnation}, beat ${beat})`,
  },
  joined: {
    code: 1,
    fields: { members: heartbeatsField, cluster },
    text: ({ members }) => `joined about ${members.memberRows.ids.length} members`,
  },
  gossip: {
    code: 2,
    fields: { members: heartbeatsField, cluster },
    text: ({ members }) => `gossip about ${members.memberRows.ids.length} members`,
  },
  waves: {
    code: 3,
    fields: { waves: { ...wavesField, jsonName: 'members' }, cluster },
    text: (message) => `waves of ${message.waves.count} ticks`,
  },
  refused: { code: 4, fields: { cluster }, text: () => 'refused: you belong to another cluster' },
  probe: {
    code: 5,
    fields: { sequence: uint, records, cluster },
    text: (message) => `probe ${message.sequence}, and ${formatMembers(message.records)}`,
  },
  probed: {
    code: 6,
    fields: { sequence: uint, records, cluster },
    text: (message) => `probed ${message.sequence}, and ${formatMembers(message.records)}`,
  },
  'probe-for-me': {
    code: 7,
    fields: { sequence: uint, target: node, records, cluster },
    text: (message) =>
      `probe ${nodeName(message.target)} for me, ${message.sequence}, and ${formatMembers(message.records)}`,
  },
  'not-probed': {
    code: 8,
    fields: { sequence: uint, records, cluster },
    text: (message) => `not-probed ${message.sequence}, and ${formatMembers(message.records)}`,
  },
  rumours: {
    code: 9,
    fields: { records, cluster },
    text: (message) => `rumours: ${formatMembers(message.records)}`,
  },
  exchange: {
    code: 10,
    // `since` is the `upTo` of an earlier `exchanged`, and limits the reply to later updates.
    fields: { records, since: optional(uint), cluster },
    text: (message) => `exchange: ${formatMembers(message.records)}`,
  },
  exchanged: {
    code: 11,
    fields: { records, upTo: optional(uint), cluster },
    text: (message) => `exchanged: ${formatMembers(message.records)}`,
  },
} satisfies Partial<Table<SingleMessage>>;
