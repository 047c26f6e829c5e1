import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runPrograms } from '../run-programs.ts';

/** Steps that use nothing but what they are given: they run as the code of a service, too. */
export type Steps = (
  files: typeof fs,
  folder: string,
  print: (...words: unknown[]) => void,
) => Promise<void> | void;

/** Plays the same steps on the simulated and on the real `fs`, in an empty folder each. @returns what both have printed */
export async function playSteps(
  t: ExecutionContext,
  steps: Steps,
): Promise<{ readonly simulated: readonly string[]; readonly real: readonly string[] }> {
  const client = `import fs from 'node:fs';
const steps = ${steps};
fs.mkdirSync('/tmp/steps');
await steps(fs, '/tmp/steps', (...words) => console.log(JSON.stringify(words)));`;
  const { printed } = await runPrograms(t, { client });
  const folder = fs.mkdtempSync(join(tmpdir(), 'orrery-steps-'));
  t.teardown(() => fs.rmSync(folder, { recursive: true }));
  const real: string[] = [];
  await steps(fs, folder, (...words) => real.push(JSON.stringify(words).replaceAll(folder, '/tmp/steps')));
  return { simulated: printed.map((line) => line.replace('client1: ', '')), real };
}
