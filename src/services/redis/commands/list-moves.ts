import { syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import type { ListEnd } from '../data/list.ts';
import { List } from '../data/list.ts';
import type { Reply } from '../protocol/reply.ts';
import { NULL_ARRAY } from '../protocol/reply.ts';
import { Blocked } from './blocked.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { atLeast, exactly, WRITE } from './define-command.ts';
import { takeItems } from './lists.ts';
import { readMultiPop, readTimeout } from './pop-arguments.ts';

/** The Redis list commands that block or involve several keys. The simpler ones are in `lists.ts`. */
export const LIST_MOVE_COMMANDS: CommandTable = {
  rpoplpush: exactly(2, WRITE, ({ db }, [from, to]) => move(db, from, to, 'right', 'left') ?? null),
  lmove: exactly(4, WRITE, ({ db }, [from, to, fromEnd, toEnd]) => {
    return move(db, from, to, readEnd(fromEnd), readEnd(toEnd)) ?? null;
  }),
  lmpop: atLeast(3, WRITE, ({ db }, args) => popFirst(db, args) ?? NULL_ARRAY),
  blpop: atLeast(2, WRITE, (context, args) => popOrWait(context, args, 'left')),
  brpop: atLeast(2, WRITE, (context, args) => popOrWait(context, args, 'right')),
  brpoplpush: exactly(3, WRITE, ({ db }, [from, to, timeout]) => {
    const timeoutMs = readTimeout(timeout);
    return move(db, from, to, 'right', 'left') ?? new Blocked([from], 'list', timeoutMs, null);
  }),
  blmove: exactly(5, WRITE, ({ db }, [from, to, fromEnd, toEnd, timeout]) => {
    const [sourceEnd, targetEnd] = [readEnd(fromEnd), readEnd(toEnd)];
    const timeoutMs = readTimeout(timeout);
    return move(db, from, to, sourceEnd, targetEnd) ?? new Blocked([from], 'list', timeoutMs, null);
  }),
  blmpop: atLeast(4, WRITE, ({ db }, [timeout, ...args]) => {
    const timeoutMs = readTimeout(timeout);
    const { keys } = readMultiPop(args, ['LEFT', 'RIGHT']);
    return popFirst(db, args) ?? new Blocked(keys, 'list', timeoutMs, NULL_ARRAY);
  }),
};

function readEnd(word: string): ListEnd {
  if (/^left$/i.test(word)) return 'left';
  if (/^right$/i.test(word)) return 'right';
  throw syntaxError();
}

/** Moves one item between lists and returns it, or returns undefined if the source list does not exist. */
function move(db: Database, from: string, to: string, fromEnd: ListEnd, toEnd: ListEnd): string | undefined {
  const source = db.getList(from);
  if (source === undefined) return undefined;
  const target = db.getList(to) ?? new List();
  const item = source.pop(fromEnd) ?? '';
  target.push(item, toEnd);
  db.setKeepingTtl(from, source);
  db.setKeepingTtl(to, target);
  return item;
}

/** BLPOP or BRPOP key [key ...] timeout: pops from the first non-empty list, or blocks. */
function popOrWait({ db }: CommandContext, args: readonly string[], end: ListEnd): Reply | Blocked {
  const keys = args.slice(0, -1);
  const timeoutMs = readTimeout(args.at(-1) ?? '');
  for (const key of keys) {
    const list = db.getList(key);
    if (list === undefined) continue;
    const item = list.pop(end) ?? '';
    db.setKeepingTtl(key, list);
    return [key, item];
  }
  return new Blocked(keys, 'list', timeoutMs, NULL_ARRAY);
}

/** LMPOP: pops from the first non-empty list. Returns undefined if all are empty. */
function popFirst(db: Database, args: readonly [string, ...string[]]): Reply | undefined {
  const { keys, side, count } = readMultiPop(args, ['LEFT', 'RIGHT']);
  for (const key of keys) {
    const list = db.getList(key);
    if (list === undefined) continue;
    const items = takeItems(list, side === 'LEFT' ? 'left' : 'right', count);
    db.setKeepingTtl(key, list);
    return [key, items];
  }
  return undefined;
}
