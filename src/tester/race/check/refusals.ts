/** Tells a request that is lost from one that is refused by design. */
import { matchRuns } from './compare.ts';
import { ignoring } from './normalize.ts';
import type { Observation } from './observation.ts';
import { listSerial, type RaceCase } from './question.ts';

/** Conflict, Too Early and Too Many Requests all ask the client to try again. */
const UNDER_WAY_STATUSES = [409, 425, 429];

export function isLostToDuplicateKey(given: RaceCase, actor: number): boolean {
  const { run, rules, readTables } = given;
  const serial = listSerial(given);
  const listTables = ({ statements }: Observation): readonly string[] =>
    statements.flatMap(({ by, result, tables }) =>
      result?.errorClass === 'duplicate-key' && (by === actor || by === 'unknown') ? tables.writes : [],
    );
  // A row that no serial order keeps is a lock.
  const isKept = (table: string): boolean =>
    serial.some(({ changes }) => changes.some(({ name }) => name === table));
  // What a refused request still commits is its record of the refusal.
  const records = run.statements.flatMap(({ by, isCommitted, tables }) =>
    by === actor && isCommitted ? tables.writes.filter((table) => !readTables.includes(table)) : [],
  );
  // The other request is doing the very same work, as under one idempotency key.
  const isUnderWay = (): boolean =>
    (UNDER_WAY_STATUSES.includes(run.responses[actor]?.status ?? 0) ||
      serial.flatMap(listTables).length > 0) &&
    matchRuns(run, serial, ignoring(rules, ...rules.logs, ...records)) === 'equal';
  return listTables(run).some(isKept) && !isUnderWay();
}
