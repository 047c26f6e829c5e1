/** What one run of a schedule has shown. It is plain data that survives JSON. */

import type { Exchange, Header } from '../../services/traffic/exchange.ts';
import type { Footprint, Row, TableChange } from '../../services/traffic/stored-data.ts';
import { getUnit } from '../../services/traffic/units.ts';

export interface Observation {
  /** By actor; null for one that the schedule does not start. */
  readonly responses: readonly (Response | null)[];
  readonly statements: readonly Statement[];
  /** Of the stores, since the start state. */
  readonly changes: readonly TableChange[];
  /** What outside services have been asked to do: a table for each route, with a row for each call. */
  readonly calls: readonly TableChange[];
  readonly damage: readonly Damage[];
  /** How many lines the log files have in the end. */
  readonly logLineCount: number;
  /** The time from the first step to the last statement or response, and the time before that step. */
  readonly lengthMs: number;
  readonly startMs: number;
  /** For each step `wait`, what the actor was waiting for at its end. */
  readonly waits: readonly Wait[];
  readonly killed?: Kill;
  /** What has come of a step `retry`. `changes` above are those before it. */
  readonly retry?: { readonly status: number | null; readonly changes: readonly TableChange[] };
}

export type Wait = 'none' | 'for-store' | 'in-memory';

export interface Kill {
  readonly actor: number;
  readonly host: string;
  /** How many statements had been sent by then. */
  readonly statementCount: number;
  readonly isDown: boolean;
}

/** What a request has sent. */
export interface RequestValues {
  /** Whether its method promises to change nothing. */
  readonly isSafe: boolean;
  /** Set if its method is DELETE. */
  readonly isDelete?: true;
  /** Set if its method is PUT or PATCH. */
  readonly isEdit?: true;
  /** The segments of its path, and the values of its query and body. */
  readonly named: readonly string[];
  /** Its cookies, its headers that authorize it, and the tokens that it has from earlier responses. */
  readonly credentials: readonly string[];
  /** The values of its query and body that are no credentials. */
  readonly inputs: readonly string[];
}

export interface Response extends RequestValues {
  /** The position of its request in the flow. */
  readonly request: number;

  /** Null if there was none. */
  readonly status: number | null;
  /** The body, `Location`, `Retry-After`, and the names of the cookies that it sets. */
  readonly content: Row;
  /** The cookies that it sets, without those that it clears. */
  readonly cookies: readonly Header[];
  readonly durationMs: number;
  /** Set if it came while a reply to this actor, or to another, was held. */
  readonly duringHold?: 'own' | 'other';
}

/** Something that a service has sent to a store, or to another service. */
export interface Statement extends Omit<Exchange, 'request' | 'reply'> {
  readonly host: number;
  readonly hostName: string;
  /** The actor on whose behalf it was sent, `none` for a worker, or `unknown`. */
  readonly by: number | 'none' | 'unknown';
  readonly tables: Footprint;
  /** When it was sent, since the first step. */
  readonly atMs: number;
  /** Whether its host serves no request in this run. */
  readonly isOfWorker: boolean;
  /** Whether the application also sends its like without any request. */
  readonly isBackground: boolean;
  /** Whether it had its reply before the last response. */
  readonly isAwaited: boolean;
  /** Whether it has succeeded, and its transaction has committed. */
  readonly isCommitted: boolean;
  /** These two are only known in a run that is recorded: its position in the traffic, and its line. */
  readonly id?: number;
  readonly source?: string;
}

/** What is wrong whatever the data is. */
export type Damage =
  | { readonly kind: 'death'; readonly host: string; readonly error?: string }
  | { readonly kind: 'hang' }
  /** `statement` is the last of the transaction. */
  | { readonly kind: 'open-transaction'; readonly statement: number; readonly hasLocks: boolean };

export function isRefused(status: number | null | undefined): boolean {
  return status == null || status >= 400;
}

/** Whether the status is an error, or the body lists errors, as in GraphQL. */
export function reportsError(response: Response | null | undefined): boolean {
  return (
    isRefused(response?.status) || response?.content.some(([path]) => path.includes('.errors[].')) === true
  );
}

/** Whether a statement of a request or job may write, or is a call. A worker's wait for a message is neither. */
export function isWriting({ tables, protocol, isBackground, expects }: Statement): boolean {
  return (
    !isBackground &&
    expects !== 'event' &&
    (tables.writes.length > 0 || tables.isUnknown || getUnit(protocol) === 'service')
  );
}

/** Whether one of two statements or requests may write what the other uses. */
export function mayConflict(a: Footprint, b: Footprint): boolean {
  const mayChange = (writer: Footprint, { reads, writes, isUnknown }: Footprint): boolean =>
    writer.isUnknown
      ? isUnknown || reads.length + writes.length > 0
      : writer.writes.some((table) => reads.includes(table) || writes.includes(table));
  return mayChange(a, b) || mayChange(b, a);
}

export const RESPONSE_PREFIX = 'response #';

/** Returns a response as a table, so that its noise is measured and masked like that of data. */
export function toResponseTable({ request, content }: Response): TableChange {
  return { name: `${RESPONSE_PREFIX}${request}`, earlierCount: 0, added: [content], removed: [] };
}

/** Returns the rows that a run has added or changed, other than those that expire. */
export function listLastingRows({ changes }: Observation): readonly Row[] {
  return changes.flatMap(({ lifetime, added }) => (lifetime ? [] : added));
}

export function listEffects({ changes, calls }: Observation): readonly TableChange[] {
  return [...changes, ...calls];
}

export function getToleranceMs(...runs: readonly Observation[]): number {
  return Math.max(...runs.map(({ lengthMs }) => lengthMs));
}

/** Pools give up after 5 s or more. A client that polls for a lock tries again sooner. */
export const MIN_STALL_MS = 4000;

/**
 * Returns the longest time for which requests that were sent at once have all waited without any response, before one
 * of them failed. Under mere overload, some request ends every so often.
 */
export function measureStall({ responses }: Observation): number {
  const ended = responses.flatMap((response) => response ?? []).sort((a, b) => a.durationMs - b.durationMs);
  const stalls = ended
    .slice(0, ended.findLastIndex(reportsError) + 1)
    .map(({ durationMs }, index) => durationMs - (ended[index - 1]?.durationMs ?? 0));
  return Math.max(0, ...stalls);
}

export function countSuccesses({ responses }: Observation): number {
  return responses.filter((response) => !reportsError(response)).length;
}
