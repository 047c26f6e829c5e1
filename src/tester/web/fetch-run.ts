import type { RunRequest } from '../../runner/report/session/simulator.ts';
import type { RunMetadata } from '../../web/recorded/run-metadata.ts';

/**
 * Has the server of `orrery play` run its testcase with the request's changes.
 * @param parse turns the response into a run, and tells its seed
 * @throws Error if the run fails, or if the request names a different testcase or seed than the server runs
 */
export async function fetchRun<Run>(
  { name }: RunMetadata,
  { file, seed, changes }: Pick<RunRequest, 'file' | 'seed' | 'changes'>,
  parse: (json: string) => { readonly run: Run; readonly seed: number },
): Promise<Run> {
  if (file !== name)
    throw new Error(
      `The link is to ${file}, but this server runs ${name}: start orrery play with that testcase`,
    );
  const response = await fetch('./run', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(changes),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  const { run, seed: servedSeed } = parse(text);
  if (seed !== undefined && seed !== servedSeed)
    throw new Error(
      `The link is to seed ${seed}, but this server runs seed ${servedSeed}: start orrery play with --seed ${seed}`,
    );
  return run;
}
