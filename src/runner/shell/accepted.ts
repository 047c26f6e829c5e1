import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readTestcaseText } from '../../base/os/read-text.ts';

export const ACCEPTED_FILE = 'orrery-accepted.txt';

/**
 * Reads the keys of known findings, one a line. A line that starts with `#` is a comment.
 * @param file by default the one beside the scenario, if it exists
 */
export function readAcceptedKeys(scenarioFile: string, file?: string): ReadonlySet<string> {
  const path = file ?? join(dirname(scenarioFile), ACCEPTED_FILE);
  if (file === undefined && !existsSync(path)) return new Set();
  const lines = readTestcaseText(path)
    .split('\n')
    .map((line) => line.trim());
  return new Set(lines.filter((line) => line !== '' && !line.startsWith('#')));
}
