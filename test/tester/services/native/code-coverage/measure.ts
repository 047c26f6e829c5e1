import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import type { SweepReport } from '../../../../../src/runner/report/sweep-result.ts';
import { runApplication } from '../../../../cli/application.ts';
import type { Need } from '../../../../needs.ts';

export const X86: Need = { name: 'an x86-64 processor', isMet: process.arch === 'x64' };
export const LCOV_FILE = 'out/sweep/orrery/lcov.info';

/** Sweeps the folder's `orrery.yaml`, which must pass. */
export function sweep(
  t: ExecutionContext,
  folder: string,
  seeds: number,
  ...flags: string[]
): Pick<SweepReport, 'digest' | 'codeCoverage'> {
  const args = ['sweep', 'orrery.yaml', '--seeds', `${seeds}`, '--workers', '1', '--json', ...flags];
  const { status, stdout, stderr } = runApplication(args, folder);
  t.is(status, 0, stdout + stderr);
  return JSON.parse(stdout);
}

/** Returns the sorted names of the functions in the latest `lcov.info`. */
export function readFunctions(folder: string): Record<'ran' | 'neverRan', readonly string[]> {
  const text = readFileSync(join(folder, LCOV_FILE), 'utf8');
  const list = (pattern: RegExp): string[] => [...(text.match(pattern) ?? [])].sort();
  return { ran: list(/(?<=^FNDA:1,).*/gm), neverRan: list(/(?<=^FNDA:0,).*/gm) };
}
