import { must } from '../../../../base/lib/assert.ts';
import { syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import { List, type ListEnd } from '../data/list.ts';
import { NULL_ARRAY, type Reply } from '../protocol/reply.ts';
import { Blocked } from './blocked.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, WRITE } from './define-command.ts';
import { takeItems } from './lists.ts';
import { type MultiPop, readMultiPop, readTimeout } from './pop-arguments.ts';

const ENDS: readonly ListEnd[] = ['left', 'right'];

/** The Redis list commands that block or involve several keys. The simpler ones are in `lists.ts`. */
export const LIST_MOVE_COMMANDS: CommandTable = {
  rpoplpush: exactArgs(2, WRITE, ({ db }, [from, to]) => move(db, from, to, 'right', 'left') ?? null),
  lmove: exactArgs(4, WRITE, ({ db }, [from, to, fromEnd, toEnd]) => {
    return move(db, from, to, readEnd(fromEnd), readEnd(toEnd)) ?? null;
  }),
  lmpop: minArgs(
    3,
    WRITE,
    ({ db }, args) => popFromFirstNonEmpty(db, readMultiPop(args, ENDS)) ?? NULL_ARRAY,
  ),
  blpop: minArgs(2, WRITE, (context, args) => popOrWait(context, args, 'left')),
  brpop: minArgs(2, WRITE, (context, args) => popOrWait(context, args, 'right')),
  brpoplpush: exactArgs(3, WRITE, ({ db }, [from, to, timeout]) => {
    const timeoutMs = readTimeout(timeout);
    return move(db, from, to, 'right', 'left') ?? blockMove(from, timeoutMs);
  }),
  blmove: exactArgs(5, WRITE, ({ db }, [from, to, fromEnd, toEnd, timeout]) => {
    const [sourceEnd, targetEnd] = [readEnd(fromEnd), readEnd(toEnd)];
    const timeoutMs = readTimeout(timeout);
    return move(db, from, to, sourceEnd, targetEnd) ?? blockMove(from, timeoutMs);
  }),
  blmpop: minArgs(4, WRITE, ({ db }, [timeout, ...args]) => {
    const timeoutMs = readTimeout(timeout);
    const pop = readMultiPop(args, ENDS);
    return popFromFirstNonEmpty(db, pop) ?? new Blocked(pop.keys, 'list', timeoutMs);
  }),
};

function readEnd(word: string): ListEnd {
  if (/^left$/i.test(word)) return 'left';
  if (/^right$/i.test(word)) return 'right';
  throw syntaxError();
}

function blockMove(from: string, timeoutMs: number): Blocked {
  return new Blocked([from], 'list', timeoutMs, /* transactionReply */ null);
}

/** Moves one item between lists and returns it, or returns undefined if the source list does not exist. */
function move(db: Database, from: string, to: string, fromEnd: ListEnd, toEnd: ListEnd): string | undefined {
  const source = db.getList(from);
  if (source === undefined) return undefined;
  const target = db.getList(to) ?? new List();
  const item = must(source.pop(fromEnd), 'an item, since no stored list is empty');
  target.push(item, toEnd);
  // Storing a changed list deletes it if it is empty, and notifies watching and blocked clients.
  db.setKeepingTtl(from, source);
  db.setKeepingTtl(to, target);
  return item;
}

/** BLPOP or BRPOP key [key ...] timeout: pops from the first non-empty list, or blocks. */
function popOrWait({ db }: CommandContext, args: readonly string[], end: ListEnd): Reply | Blocked {
  const keys = args.slice(0, -1);
  const timeoutMs = readTimeout(args.at(-1) ?? '');
  const popped = popFromFirstNonEmpty(db, { keys, side: end, count: 1 });
  return popped?.flat() ?? new Blocked(keys, 'list', timeoutMs);
}

/** Returns the key of the first non-empty list and the items popped from it, or undefined if all are empty. */
function popFromFirstNonEmpty(db: Database, { keys, side, count }: MultiPop<ListEnd>) {
  for (const key of keys) {
    const list = db.getList(key);
    if (list === undefined) continue;
    const items = takeItems(list, side, count);
    db.setKeepingTtl(key, list);
    return [key, items];
  }
  return undefined;
}
