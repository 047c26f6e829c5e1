import { readFileSync } from 'node:fs';
import { type Need, TRACER } from '../needs.ts';

/** What a machine must have to run a scenario of `testcases`. */
export function listNeeds(file: string): readonly (Need | string)[] {
  const text = readFileSync(file, 'utf8');
  const programs: string[] = text.match(/(?<=\bcommand: )[\w-]+/g) ?? [];
  if (/\buse: postgres\b/.test(text)) programs.push('initdb');
  return programs.length === 0 ? [] : [TRACER, ...programs];
}
