import { getKindCode, NO_MESSAGE } from '../../runner/report/recording/event-log.ts';
import { MESSAGE_FAMILIES } from '../../store/format/message.ts';

/**
 * Message families group the message kinds by subsystem, for coloring and filtering; `members` is gossip. The
 * color of a family is the CSS property `--family-NAME`. `lost` is a pseudo-family for drawing dropped
 * packets.
 */
export const FAMILIES = ['members', 'operations', 'repair', 'ownership', 'lost'] as const;

export type Family = (typeof FAMILIES)[number];

export const FAMILY_LABELS: Readonly<Record<Family, string>> = {
  members: 'gossip',
  operations: 'reads and writes',
  repair: 'repair',
  ownership: 'ownership',
  lost: 'lost',
};

export const GOSSIP_INDEX = FAMILIES.indexOf('members');
const OPERATIONS_INDEX = FAMILIES.indexOf('operations');

/** The family index of each message code up to the highest, `NO_MESSAGE`. Unlisted codes are gossip. */
const FAMILY_BY_CODE = new Uint8Array(NO_MESSAGE + 1).fill(GOSSIP_INDEX);
// A `bundle` of messages mostly carries operations. Messages of custom protocols (`guest`) count as such.
for (const kind of ['bundle', 'guest']) FAMILY_BY_CODE[getKindCode(kind)] = OPERATIONS_INDEX;
for (const [family, kinds] of Object.entries(MESSAGE_FAMILIES))
  for (const kind of Object.keys(kinds))
    FAMILY_BY_CODE[getKindCode(kind)] = FAMILIES.indexOf(family as Family);

/** Returns the index in `FAMILIES` for a message code of the event log. */
export function familyIndexOf(messageCode: number): number {
  return FAMILY_BY_CODE[messageCode] as number;
}
