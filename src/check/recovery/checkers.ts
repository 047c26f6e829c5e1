/** The checkers of final reads: `acknowledged-writes`, `convergence` and `recovery`. They see only what clients saw. */

import { must } from '../../base/lib/assert.ts';
import { isErrorLine, selectLastWords } from '../../base/lib/error-cause.ts';
import { formatCount, joinWithOr } from '../../base/lib/words.ts';
import { findServer, type RareEvent } from '../../sim/trace/event.ts';
import { shorten } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { groupBy } from '../collections.ts';
import { findCauseInLog } from '../trace/process-failure.ts';
import type { EventOf, IndexedEvent, TraceIndex } from '../trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../trace/witness.ts';
import type { Undecided } from '../verdict.ts';
import { broken, holds, undecided, type Verdict, vacuous } from '../verdict.ts';
import { type Access, isRead, isWrite } from './accesses.ts';
import { disagree, type KeyReadBack } from './read-back.ts';
import { describeTimeouts } from './workload.ts';

/** A run whose final reads are complete. */
export interface RecoveredRun {
  readonly trace: TraceIndex;
  readonly began: IndexedEvent;
  readonly ended: IndexedEvent<EventOf<'recovery-ended'>>;
  readonly accesses: readonly Access[];
  readonly keys: readonly KeyReadBack[];
  readonly targetCount: number;
  /** Quotes the workload's last error, to follow a sentence. Empty if there was none. */
  readonly lastError: string;
  readonly wording: Wording;
}

const MAX_VALUE_LENGTH = 60;
const QUOTED_LINES = 8;

/** Returns the acknowledged writes of the load whose keys were read at the end. */
export function listWritesReadBack({ keys, began }: RecoveredRun): readonly Access[] {
  return keys
    .flatMap(({ acknowledged, reads }) => (reads.length === 0 ? [] : acknowledged))
    .filter(({ call }) => call.position < began.position);
}

/** Fails if no host has a write any more. One that only some hosts lack is a matter of convergence. */
export function checkNoLostWrite(run: RecoveredRun): Judgement {
  const { keys, wording } = run;
  const count = listWritesReadBack(run).length;
  const seen = `${formatCount(count, 'acknowledged write')} read back`;
  const losses = keys
    .flatMap(({ lost, reads }) => lost.map((write) => ({ write, reads })))
    .sort((a, b) => a.write.call.position - b.write.call.position);
  const [first] = losses;
  if (first !== undefined) {
    const { write, reads } = first;
    const isElement = write.kind === 'add';
    const what = isElement ? `the element ${write.value} of` : `the write of ${formatValue(write)} to`;
    const when = wording.time((write.end ?? write.call).event.tick);
    const server = findServer(write.end?.event);
    const by = server === undefined ? '' : ` by ${wording.name(server)}`;
    const hint = run.accesses.some(hasFoundValue)
      ? ''
      : '. No read of this run has found any value, so check how the workload reads';
    const found = isElement ? 'no host has it' : formatReads(reads, wording);
    const more = losses.length === 1 ? '' : `; ${losses.length} writes are lost in all`;
    const why = `${what} ${write.key} was acknowledged${by} at ${when}, but in the end ${found}${more}${hint}`;
    return {
      verdict: fail('an acknowledged write is lost', why, [write, ...reads]),
      seen: `${losses.length} of ${formatCount(count, 'acknowledged write')} lost`,
    };
  }
  const doubt = findDoubtfulQueue(keys);
  if (doubt !== undefined) return { verdict: doubt, seen };
  const unreadCount = keys.filter(
    ({ acknowledged, reads }) => acknowledged.length > 0 && reads.length === 0,
  ).length;
  if (unreadCount > 0)
    return { verdict: undecided(`no host served ${formatCount(unreadCount, 'written key')}`), seen };
  return { verdict: count === 0 ? vacuous('no write was acknowledged whose loss could show') : holds, seen };
}

export function findDoubtfulQueue(keys: readonly KeyReadBack[]): Undecided | undefined {
  const queue = keys.find(({ isInDoubt }) => isInDoubt);
  return (
    queue &&
    undecided(
      `elements of ${queue.key} are missing, but a final dequeue that threw may have taken them; return false if a dequeue has no effect`,
    )
  );
}

export function checkFinalAgreement({ accesses, keys, wording, targetCount }: RecoveredRun): Judgement {
  const served = keys.filter(({ reads }) => reads.length > 0);
  const hostCount = listServers(served.flatMap(({ reads }) => reads)).length;
  const hosts = `${hostCount < targetCount ? `${hostCount} of ` : ''}${formatCount(targetCount, 'host')}`;
  const seen = `${formatCount(served.length, 'key')}${hostCount === 0 ? '' : `, served by ${hosts}`}`;
  const diverged = served.filter(({ reads }) => disagree(reads));
  const [first] = diverged;
  const unsettled = served.find(({ latestReads }) => disagree(latestReads));
  if (first === undefined && unsettled !== undefined) {
    const found = formatReads(unsettled.latestReads, wording);
    return {
      verdict: undecided(`a host stopped serving ${unsettled.key} while the hosts disagreed: ${found}`),
      seen,
    };
  }
  if (first === undefined)
    return { verdict: served.length === 0 ? undecided('no final read succeeded') : holds, seen };
  const more = diverged.length === 1 ? '' : `; ${diverged.length} keys differ in all`;
  // A follower that refuses reads looks the same, if the workload takes its refusal for a missing key.
  const withValues = listServers(accesses.filter(hasFoundValue));
  const empty = listServers(first.reads).filter((host) => !withValues.includes(host));
  const hint =
    empty.length === 0
      ? ''
      : `. No read at ${joinWithOr(empty.map(wording.name))} has found any value, so check that the workload does not take an error for a missing key`;
  const why = `the hosts still disagree on ${first.key}: ${formatReads(first.reads, wording)}${more}${hint}`;
  return {
    verdict: fail('the hosts disagree', why, [...first.acknowledged.slice(-1), ...first.reads]),
    seen,
  };
}

export function checkRecovery({
  trace,
  began,
  ended,
  accesses,
  keys,
  lastError,
  wording,
}: RecoveredRun): Judgement {
  const seen = `waited ${wording.duration(ended.event.tick - began.event.tick)} after the faults`;
  const [down] = ended.event.down;
  if (down !== undefined) {
    const events = chooseLastLines(trace.lastOutput.get(down) ?? []);
    const lines = events.length === 0 ? '' : `; the last lines of ${wording.name(down)} follow`;
    const why = `${wording.names(ended.event.down)} did not start again after the faults${lines}`;
    // With the cause of only the first host, accepting that would hide the failures of the others.
    const cause = ended.event.down.flatMap((node) => findCauseInLog(trace.lastOutput.get(node) ?? []));
    return { verdict: broken({ kind: 'a host does not start again', cause, node: down, why, events }), seen };
  }

  const explain = (tried: readonly Access[]): string => describeTimeouts(tried) + lastError;
  const successes = accesses.filter(({ outcome }) => outcome === 'ok');
  // What has never worked is more likely a mistake in the scenario.
  if (!successes.some(isWrite))
    return { verdict: undecided(`no write has ever succeeded${explain(accesses.filter(isWrite))}`), seen };
  if (successes.every(isWrite))
    return { verdict: undecided(`no read has ever succeeded${explain(accesses.filter(isRead))}`), seen };

  const attempts = accesses.filter(({ call }) => call.position > began.position);
  const unserved = keys.filter(({ reads }) => reads.length === 0);
  if (unserved.length > 0) {
    const reads = attempts.filter(isRead);
    const why = `after the faults, no host serves ${unserved.length} of ${formatCount(keys.length, 'key')}${explain(reads)}`;
    const asked = new Set(reads.map(({ key }) => key));
    const example =
      unserved.find(({ key, acknowledged }) => asked.has(key) && acknowledged.length > 0) ?? unserved[0];
    const proof = [
      ...(example?.acknowledged.slice(-1) ?? []),
      ...reads.filter(({ key }) => key === example?.key).slice(-2),
    ];
    return { verdict: fail('reads are not served again', why, proof), seen };
  }
  const writes = attempts.filter(isWrite);
  const write = writes.find(({ outcome }) => outcome === 'ok');
  if (write?.end === undefined) {
    const why = `after the faults, no host accepts a write${explain(writes)}`;
    return { verdict: fail('writes are not accepted again', why, writes.slice(-2)), seen };
  }
  const delay = wording.duration(write.end.event.tick - began.event.tick);
  return { verdict: holds, seen: `all keys served, and a write accepted after ${delay}` };
}

/** A stack trace often pushes the error out of the last lines, so the line that names the error is quoted before them. */
function chooseLastLines(log: readonly RareEvent[]): readonly RareEvent[] {
  const cause = selectLastWords(log)
    .slice(0, 1 - QUOTED_LINES)
    .findLast(
      (event) => event.kind === 'noted' && event.note.kind === 'said' && isErrorLine(event.note.text),
    );
  return cause === undefined ? log.slice(-QUOTED_LINES) : [cause, ...log.slice(1 - QUOTED_LINES)];
}

function fail(kind: string, why: string, accesses: readonly Access[]): Verdict<TraceWitness> {
  const events = accesses.flatMap(({ call, end }) => (end === undefined ? [call] : [call, end]));
  return broken({
    kind,
    why,
    events: events.sort((a, b) => a.position - b.position).map(({ event }) => event),
  });
}

function hasFoundValue({ kind, value }: Access): boolean {
  return kind === 'read' && value !== null;
}

function formatValue({ value }: Access): string {
  return typeof value === 'string' ? JSON.stringify(shorten(value, MAX_VALUE_LENGTH)) : 'no value';
}

/** Formats what the hosts have, such as `db1 and db2 have "a", and db3 has no value`. */
function formatReads(reads: readonly Access[], wording: Wording): string {
  const parts = [...groupBy(reads, ({ value }) => value).values()].map((alike) => {
    const hosts = listServers(alike);
    const subject =
      hosts.length === 0 ? 'a read finds' : `${wording.names(hosts)} ${hosts.length === 1 ? 'has' : 'have'}`;
    return `${subject} ${formatValue(must(alike[0], 'a read'))}`;
  });
  return parts.join(', and ');
}

function listServers(reads: readonly Access[]): readonly number[] {
  return [...new Set(reads.flatMap(({ end }) => findServer(end?.event) ?? []))].sort((a, b) => a - b);
}
