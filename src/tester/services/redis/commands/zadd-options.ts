import { CommandError, syntaxError } from '../data/command-error.ts';
import type { Member } from '../data/sorted-set.ts';
import { readDouble, readPairs } from './arguments.ts';

type ZaddOption = 'NX' | 'XX' | 'GT' | 'LT' | 'CH' | 'INCR';

/** Parses ZADD's `[NX | XX] [GT | LT] [CH] [INCR] score member [score member ...]`, which follows the key. */
export function readZaddOptions(args: readonly string[]): {
  readonly options: ReadonlySet<ZaddOption>;
  readonly elements: readonly Member[];
} {
  const options = new Set<ZaddOption>();
  let index = 0;
  for (; index < args.length; index += 1) {
    const keyword = args[index]?.toUpperCase() ?? '';
    if (!isOption(keyword)) break;
    options.add(keyword);
  }
  const scoresAndMembers = args.slice(index);
  if (scoresAndMembers.length === 0 || scoresAndMembers.length % 2 !== 0) throw syntaxError();
  if (options.has('NX') && options.has('XX'))
    throw new CommandError('ERR XX and NX options at the same time are not compatible');
  if (['GT', 'LT', 'NX'].filter((option) => options.has(option as ZaddOption)).length > 1)
    throw new CommandError('ERR GT, LT, and/or NX options at the same time are not compatible');
  if (options.has('INCR') && scoresAndMembers.length > 2)
    throw new CommandError('ERR INCR option supports a single increment-element pair');
  const elements = readPairs(scoresAndMembers, 'zadd').map(([score, member]) => ({
    member,
    score: readDouble(score),
  }));
  return { options, elements };
}

function isOption(keyword: string): keyword is ZaddOption {
  return /^(NX|XX|GT|LT|CH|INCR)$/.test(keyword);
}
