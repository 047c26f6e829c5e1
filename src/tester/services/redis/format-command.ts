import type { CommandRequest } from './commands/command.ts';
import type { Reply } from './protocol/reply.ts';
import { Collection, Double, ErrorReply, NULL_ARRAY, Status, VerbatimText } from './protocol/reply.ts';

/** Commands that appear in the trace even though they do not read or write keys. */
const TRACED_KEYLESS_COMMANDS: readonly string[] = ['exec', 'publish', 'watch'];
const MAX_WORD_LENGTH = 40;
const MAX_SHOWN_ITEMS = 8;

/**
 * Formats a command and its reply for the simulation's trace, as in `SET lock worker1 NX → nil`, truncating
 * long values. Returns undefined for commands that are not worth tracing, such as PING.
 */
export function formatCommand({ name, command, args }: CommandRequest, reply: Reply): string | undefined {
  const accessesKeys = command.flags.includes('write') || command.flags.includes('readonly');
  if (!accessesKeys && !TRACED_KEYLESS_COMMANDS.includes(name)) return undefined;
  const words = [name.toUpperCase(), ...formatTruncated(args, formatText)];
  return `${words.join(' ')} → ${formatReply(reply)}`;
}

function formatReply(reply: Reply): string {
  if (reply === null || reply === NULL_ARRAY) return 'nil';
  if (reply instanceof Status || reply instanceof ErrorReply || reply instanceof VerbatimText)
    return formatText(reply.text);
  if (reply instanceof Double) return `${reply.value}`;
  if (reply instanceof Collection) return formatReply(reply.items);
  if (typeof reply === 'object') return `[${formatTruncated(reply, formatReply).join(', ')}]`;
  return formatText(String(reply));
}

function formatTruncated<T>(items: readonly T[], format: (item: T) => string): readonly string[] {
  const shownItems = items.slice(0, MAX_SHOWN_ITEMS).map(format);
  return items.length > MAX_SHOWN_ITEMS ? [...shownItems, '…'] : shownItems;
}

/** Decodes a binary string (one character per byte) as UTF-8, and truncates it. */
function formatText(text: string): string {
  // Decode only a prefix, since a value may be huge. Twice the limit leaves room for multibyte characters.
  const shownText = Buffer.from(text.slice(0, 2 * MAX_WORD_LENGTH), 'latin1').toString();
  return shownText.length <= MAX_WORD_LENGTH ? shownText : `${shownText.slice(0, MAX_WORD_LENGTH)}…`;
}
