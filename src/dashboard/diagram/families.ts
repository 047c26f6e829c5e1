import { getKindCode, NO_MESSAGE } from '../../explore/recorded/event-log.ts';
import { MESSAGE_FAMILIES } from '../../trace/message.ts';

/** Groups of messages by subject. Each has a colour, `--family-NAME`. */
export const FAMILIES = ['members', 'operations', 'repair', 'ownership', 'lost'] as const;

export type Family = (typeof FAMILIES)[number];

const OPERATIONS = FAMILIES.indexOf('operations');

/** The index of the family of each message, by code. Bundles mostly contain operations. */
const FAMILY_OF = new Uint8Array(NO_MESSAGE + 1);
for (const kind of ['bundle', 'guest']) FAMILY_OF[getKindCode(kind)] = OPERATIONS;
for (const [family, kinds] of Object.entries(MESSAGE_FAMILIES))
  for (const kind of Object.keys(kinds)) FAMILY_OF[getKindCode(kind)] = FAMILIES.indexOf(family as Family);

/** @param message its code @returns the index of its family in FAMILIES */
export function familyOf(message: number): number {
  return FAMILY_OF[message] as number;
}
