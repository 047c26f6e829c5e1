import type { ExecutionContext } from 'ava';
import { loadPrograms, runScenario } from '../run-programs.ts';

/** Runs programs under seeds 1 to `seedCount`. Returns the distinct outputs, sorted, with `; ` between lines. */
export async function listOutputs(
  t: ExecutionContext,
  programs: Readonly<Record<string, string>>,
  fields: object,
  seedCount = 40,
): Promise<readonly string[]> {
  const scenario = loadPrograms(t, programs, fields);
  const outputs = new Set<string>();
  for (let seed = 1; seed <= seedCount; seed += 1) {
    const { printed } = await runScenario({ ...scenario, seed });
    outputs.add(printed.map((line) => line.replace(/^\w+: /, '')).join('; '));
  }
  return [...outputs].sort();
}
