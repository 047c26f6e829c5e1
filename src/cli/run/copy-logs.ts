import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinWithAnd } from '../../base/lib/words.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { err } from '../output.ts';

const CLASSIC_LOG_NAMES = ['dbg.log', 'stats.log', 'msgcount.log'];

/**
 * Copies the logs of a classic testcase to the working directory, where the course's grading scripts expect
 * them. Returns the names of those copied, and warns about the rest.
 */
export function copyLogs(folder: string): readonly string[] {
  const failures = new Map<string, string>();
  for (const name of CLASSIC_LOG_NAMES) {
    try {
      copyFileSync(join(folder, name), name);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      failures.set(name, describeSystemError(error));
    }
  }
  const reasons = [...new Set(failures.values())].join(', ');
  if (failures.size > 0)
    err.line(
      `cannot copy ${joinWithAnd([...failures.keys()])} to the working directory: ${reasons}; see ${folder}`,
    );
  return CLASSIC_LOG_NAMES.filter((name) => !failures.has(name));
}
