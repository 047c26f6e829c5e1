/** Recognizes the files that a killed process may leave without harm. */
import { type Row, subtract, type TableChange } from '../../services/traffic/stored-data.ts';
import { listColumn } from './noise.ts';
import { isRefused, type Observation } from './observation.ts';
import { listSerial, type RaceCase } from './question.ts';
import { listLongWords } from './tokens.ts';

const MIN_SESSION_LENGTH = 16;

/** Returns the tables in which files have only been created. No row needs to know of those. */
export function listNewFiles(changes: readonly TableChange[]): readonly string[] {
  return changes.flatMap(({ name, noun, removed }) =>
    noun === 'files' && removed.length === 0 ? [name] : [],
  );
}

/** Returns the new files of a kind that no complete run leaves, such as locks, and files that were to be renamed. */
export function listTemporaryFiles({ run, references }: RaceCase): readonly string[] {
  return listNewFiles(run.changes).filter((name) =>
    references.every(({ observe }) => observe().changes.every((change) => change.name !== name)),
  );
}

/** Returns the files that are named after a cookie or token of the request, as the sessions of PHP are. */
export function listSessionFiles(given: RaceCase): readonly string[] {
  return listSerial(given).flatMap(({ changes, responses: [response] }) => {
    const words = [
      ...(response?.credentials ?? []),
      ...(response?.cookies.map(([, value]) => value) ?? []),
    ].flatMap(listLongWords);
    const isSession = (path: string): boolean =>
      words.some(
        (word) =>
          word.length >= MIN_SESSION_LENGTH &&
          !response?.named.includes(word) &&
          path.split('/').at(-1)?.includes(word),
      );
    return changes.flatMap(({ name, noun, added, removed }) =>
      noun === 'files' && listColumn([...added, ...removed], 'path').some(isSession) ? [name] : [],
    );
  });
}

/** Returns the changes as if the files that a complete run removes were gone too. */
export function withRemovals(
  changes: readonly TableChange[],
  complete: readonly TableChange[],
): readonly TableChange[] {
  const getPath = (row: Row): string | null | undefined => row.find(([column]) => column === 'path')?.[1];
  const completed = complete
    .filter(({ noun }) => noun === 'files')
    .map((table) => {
      const { added = [], removed = [] } = changes.find(({ name }) => name === table.name) ?? {};
      const kept = new Set(table.added.map(getPath));
      const obsolete = subtract(table.removed, removed).filter((row) => !kept.has(getPath(row)));
      return { ...table, added, removed: [...removed, ...obsolete] };
    });
  return [...changes.filter(({ name }) => completed.every((table) => table.name !== name)), ...completed];
}

/** Whether a killed request has created a file of a fixed name that it would have removed, or looks for and renames, or a folder, and no retry has got past that. */
export function mayBeLockedOut(
  { statements, killed, responses, retry }: Observation,
  whole: Observation,
): boolean {
  const listPaths = (some: typeof statements, ...verbs: readonly string[]): readonly string[] =>
    some.flatMap(({ fileVerb = '', isCommitted, writes }) =>
      isCommitted && verbs.includes(fileVerb) ? writes.map(({ name }) => name) : [],
    );
  const sent = statements.slice(0, killed?.statementCount);
  const left = subtract(listPaths(sent, 'create', 'mkdir'), listPaths(sent, 'remove', 'rename'));
  const isLookedUp = (path: string): boolean =>
    sent.some(({ reads }) => reads.some(({ name }) => name === path));
  const isLock = (path: string): boolean =>
    !path.includes('*') &&
    listPaths(whole.statements, 'remove', ...(isLookedUp(path) ? ['rename'] : [])).includes(path);
  return (
    left.some((path) => isLock(path) || listPaths(sent, 'mkdir').includes(path)) &&
    isRefused(responses[0]?.status) &&
    mayBlockRetry(retry)
  );
}

/** A restart may also have lost the client's session, which says nothing of a file. */
export function mayBlockRetry(retry: Observation['retry']): boolean {
  return isRefused(retry?.status) && retry?.status !== 401 && retry?.status !== 403;
}
