/** Recognizes the files that a killed process may leave without harm. */
import type { TableChange } from '../../base/model/stored-data.ts';
import type { Observation } from './observation.ts';

/** Returns the tables in which files have only been created. No row needs to know of those. */
export function listNewFiles(changes: readonly TableChange[]): readonly string[] {
  return changes.flatMap(({ name, noun, removed }) =>
    noun === 'files' && removed.length === 0 ? [name] : [],
  );
}

/** Returns the new files of a kind that no complete run leaves, such as locks, and files that were to be renamed. */
export function listTemporaryFiles(
  { changes }: Observation,
  complete: readonly (() => Observation)[],
): readonly string[] {
  return listNewFiles(changes).filter((name) =>
    complete.every((observe) => observe().changes.every((change) => change.name !== name)),
  );
}

/** Returns the files that a restarted container would not have, such as the sessions of PHP. */
export function listVolatileFiles(runs: readonly Observation[]): readonly string[] {
  return runs.flatMap(({ changes }) =>
    changes.flatMap(({ name, noun }) =>
      noun === 'files' && /^(?:[\w-]+\.)?\/(?:tmp|run|dev\/shm)\//.test(name) ? [name] : [],
    ),
  );
}
