import { ISOLATION_LEVELS, type IsolationLevel } from '../base/model/guarantees.ts';
import { badUsage } from '../base/os/user-error.ts';
import { includesLevel } from '../check/models/isolation.ts';

/** Parses `--consistency-models`, a list of isolation levels. Returns the one that includes all others. */
export function parseConsistencyModels(text: string): IsolationLevel {
  const levels = text.split(',').map((name) => {
    const level = ISOLATION_LEVELS.find((known) => known === name.trim());
    if (level !== undefined) return level;
    throw badUsage(`--consistency-models has '${name.trim()}'; allowed: ${ISOLATION_LEVELS.join(', ')}`);
  });
  const strongest = levels.find((level) => levels.every((other) => includesLevel(level, other)));
  if (strongest !== undefined) return strongest;
  throw badUsage(
    `--consistency-models is '${text}', of which none includes all others; check them one by one`,
  );
}
