import { CommandError, syntaxError } from '../data/command-error.ts';
import { type Database, getType } from '../data/database.ts';
import { createGlob } from '../data/glob.ts';
import { formatDouble } from '../data/numbers.ts';
import { OptionReader, readInteger } from './arguments.ts';
import type { CommandTable } from './command.ts';
import { minArgs, READ } from './define-command.ts';

const DEFAULT_COUNT = 10;

/**
 * Redis's SCAN family. Only SCAN itself pages with a cursor. HSCAN, SSCAN and ZSCAN return everything at
 * once, as Redis does for small values.
 */
export const SCAN_COMMANDS: CommandTable = {
  scan: minArgs(1, READ, ({ db }, [cursor, ...args]) => {
    const from = readCursor(cursor);
    const { matches, count, type } = readScanOptions(args, { allowsType: true });
    const page = db.scan(from, count);
    const isOfType = (key: string): boolean => {
      const value = db.get(key);
      return type === undefined || (value !== undefined && getType(value) === type);
    };
    return [`${page.cursor}`, page.keys.filter((key) => matches(key) && isOfType(key))];
  }),
  hscan: defineValueScan((db, key) => db.getHash(key)),
  sscan: defineValueScan((db, key) => {
    const members = db.getSet(key);
    return members && [...members].map((member) => [member]);
  }),
  zscan: defineValueScan((db, key) =>
    db.getSortedSet(key)?.members.map(({ member, score }) => [member, formatDouble(score)]),
  ),
};

/** Defines HSCAN, SSCAN or ZSCAN. MATCH applies to the first element of each entry. */
function defineValueScan(
  getEntries: (db: Database, key: string) => Iterable<readonly [string, ...string[]]> | undefined,
) {
  return minArgs(2, READ, ({ db }, [key, cursor, ...args]) => {
    // The cursor is only validated. The reply has the cursor 0, which ends the scan.
    readCursor(cursor);
    const items = getEntries(db, key);
    if (items === undefined) return ['0', []];
    const { matches } = readScanOptions(args, { allowsType: false });
    return ['0', [...items].filter(([name]) => matches(name)).flat()];
  });
}

function readCursor(text: string): number {
  if (!/^[0-9]{1,20}$/.test(text)) throw new CommandError('ERR invalid cursor');
  return Number(text);
}

function readScanOptions(args: readonly string[], { allowsType }: { readonly allowsType: boolean }) {
  const options = new OptionReader(args);
  let matches = (_text: string): boolean => true;
  let count = DEFAULT_COUNT;
  let type: string | undefined;
  while (options.remaining > 0) {
    const option = options.nextKeyword();
    if (option === 'MATCH') matches = createGlob(options.nextValue());
    else if (option === 'COUNT') count = readInteger(options.nextValue());
    else if (option === 'TYPE' && allowsType) type = options.nextValue().toLowerCase();
    else throw syntaxError();
    if (count < 1) throw syntaxError();
  }
  return { matches, count, type };
}
