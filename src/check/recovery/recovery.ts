/** The checker `recovery`: after the faults, every process runs, and the cluster serves as it did in its baseline. */

import { must } from '../../base/lib/assert.ts';
import { findBothCauses } from '../../base/lib/error-cause.ts';
import { formatCount } from '../../base/lib/words.ts';
import { chooseLastLines, findCauseInLog, quoteCauseInLog } from '../trace/process-failure.ts';
import type { IndexedEvent } from '../trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../trace/witness.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided } from '../verdict.ts';
import type { Access } from './accesses.ts';
import { isRead, isWrite } from './accesses.ts';
import type { RecoveredRun } from './checkers.ts';
import { failWith, listAttempts, listFullyRead } from './checkers.ts';
import { isAccepted, listAnsweringHosts, listOfferedHosts } from './hosts.ts';
import { quoteErrors } from './quote-errors.ts';
import { isDemanded } from './read-back.ts';

export function checkRecovery(run: RecoveredRun): Judgement {
  const { began, ended, wording } = run;
  const attempts = listAttempts(run);
  const verdict =
    findDownHost(run) ??
    findIdleWorkload(run) ??
    findUnservedKey(run, attempts) ??
    findRefusedWrite(run, attempts) ??
    compareHosts(run, attempts);
  const since = ({ event }: IndexedEvent): string => wording.duration(event.tick - began.event.tick);
  const seen = `waited ${since(ended)} after the faults`;
  if (verdict !== undefined) return { verdict, seen };
  const answering = listAnsweringHosts(attempts);
  const silentHosts = run.targets.filter((host) => run.norm !== undefined && !answering.includes(host));
  if (silentHosts.length > 0) {
    const former = listOfferedHosts(run.accesses.filter(({ outcome }) => outcome === 'ok'));
    const replaced = silentHosts.filter((host) => former.includes(host));
    const reason =
      replaced.length > 0
        ? `${wording.names(silentHosts)} did not respond in the end; ${wording.names(replaced)} had served before, and may now be a standby or be stuck; let a standby refuse requests to tell the two apart`
        : `${wording.names(silentHosts)} did not respond, and the baseline lacked a host too; if a service is not meant for clients, name the others in workload.target`;
    return { verdict: undecided(reason), seen, silentHosts };
  }
  return {
    verdict: holds,
    seen: `all keys served, and a write accepted after ${since(must(attempts.find(isAccepted)?.end, 'a write'))}`,
  };
}

type Finding = Verdict<TraceWitness> | undefined;

function findDownHost(run: RecoveredRun): Finding {
  const { trace, ended, wording } = run;
  const [down] = ended.event.down;
  if (down === undefined) return undefined;
  const events = chooseLastLines(trace.lastOutput.get(down) ?? []);
  const lines = events.length === 0 ? '' : `; the last lines of ${wording.name(down)} follow`;
  const why = `${wording.names(ended.event.down)} did not start again and stay up ${nameTime(run)}${lines}`;
  // With the cause of only the first host, accepting that would hide the failures of the others.
  const logs = ended.event.down.map((node) => trace.lastOutput.get(node) ?? []);
  const causes = findBothCauses((find) => logs.flatMap((log) => findCauseInLog(log, find)));
  const quote = [...new Set(logs.map(quoteCauseInLog))].join('; ');
  return broken({
    kind: 'a host does not start again',
    summary: 'a host does not start again and stay up',
    ...causes,
    quote,
    node: down,
    why,
    events,
  });
}

/** Without a baseline, what has never worked is more likely a mistake in the scenario. */
function findIdleWorkload(run: RecoveredRun): Finding {
  if (run.norm !== undefined) return undefined;
  const successes = run.accesses.filter(({ outcome }) => outcome === 'ok');
  if (!successes.some(isWrite))
    return undecided(`no write has ever succeeded${quoteErrors(run, run.accesses.filter(isWrite))}`);
  return successes.every(isWrite)
    ? undecided(`no read has ever succeeded${quoteErrors(run, run.accesses.filter(isRead))}`)
    : undefined;
}

function findUnservedKey(run: RecoveredRun, attempts: readonly Access[]): Finding {
  const keys = run.keys.filter((key) => isDemanded(key, run.norm));
  const unserved = keys.filter(({ reads }) => reads.length === 0);
  if (unserved.length === 0) return undefined;
  const reads = attempts.filter(isRead);
  const why = `${nameTime(run)}, no host serves ${unserved.length} of ${formatCount(keys.length, 'key')}${quoteErrors(run, reads)}`;
  const asked = new Set(reads.map(({ key }) => key));
  const example =
    unserved.find(({ key, acknowledged }) => asked.has(key) && acknowledged.length > 0) ?? unserved[0];
  const proof = [
    ...(example?.acknowledged.slice(-1) ?? []),
    ...reads.filter(({ key }) => key === example?.key).slice(-2),
  ];
  const details = unserved.length < keys.length ? { summary: 'some keys cannot be read at any host' } : {};
  return failWith('reads are not served again', why, proof, details);
}

function findRefusedWrite(run: RecoveredRun, attempts: readonly Access[]): Finding {
  const writes = attempts.filter(isWrite);
  if (!writes.some(isAccepted))
    return failWith(
      'writes are not accepted again',
      `${nameTime(run)}, no host accepts a write${quoteErrors(run, writes)}`,
      writes.slice(-2),
    );
  const { refusedKeys = [] } = run.ended.event;
  const refused = writes.filter(({ key }) => refusedKeys.includes(key));
  // The clients may have taken an unfamiliar acknowledgement for a refusal, and then have not tried all keys.
  if (refused.length === 0 || refused.some(isGuessedAcceptance)) return undefined;
  const why = `${nameTime(run)}, no host accepts a write of ${refused.at(-1)?.key}, although other keys can be written${quoteErrors(run, refused)}`;
  return failWith('some keys cannot be written', why, refused.slice(-2));
}

function compareHosts(run: RecoveredRun, attempts: readonly Access[]): Finding {
  const { norm, targets, wording } = run;
  if (norm === undefined) return undefined;
  const compare = (
    kind: string,
    deed: string,
    hosts: readonly number[],
    count: number,
    tried: readonly Access[],
    summary?: string,
  ): Finding => {
    if (hosts.length >= Math.min(count, targets.length)) return undefined;
    const others = targets.filter((host) => !hosts.includes(host));
    const failed = tried.filter(({ call }) => others.includes(call.event.node));
    const why = `${nameTime(run)}, ${wording.names(others)} ${others.length === 1 ? 'does' : 'do'} not ${deed}, but ${count} of ${targets.length} hosts did in the baseline${quoteErrors(run, failed)}`;
    return failWith(kind, why, failed.slice(-2), summary ? { summary } : {});
  };
  const answering = listAnsweringHosts(attempts);
  // A host may answer with an error for a key that it lacks, so the keys that are not lost tell more.
  const stored = listFullyRead(run).filter(({ isStored }) => isStored);
  const kept = stored.filter(({ lost }) => lost.length === 0);
  const rare = (kept.length > 0 ? kept : stored).find(({ latestReads }) => latestReads.length < norm.reading);
  const areOthersServed = stored.some(({ latestReads }) => latestReads.length >= norm.reading);
  return (
    compare('a host does not respond again', 'respond', answering, norm.answering, attempts) ??
    (rare &&
      compare(
        'a host does not serve reads again',
        `serve ${rare.key}`,
        listOfferedHosts(rare.latestReads),
        norm.reading,
        attempts.filter((read) => isRead(read) && read.key === rare.key),
        areOthersServed ? 'some keys can be read at fewer hosts than before' : undefined,
      )) ??
    compare(
      'a host does not accept writes again',
      'accept writes',
      listOfferedHosts(attempts.filter(isAccepted)),
      norm.writing,
      attempts.filter(isWrite),
    )
  );
}

/** The baseline itself is judged too, and has no faults to heal. */
function nameTime({ norm, trace }: RecoveredRun): string {
  return norm !== undefined && trace.healed === undefined ? 'in the end' : 'after the faults';
}

function isGuessedAcceptance(write: Access): boolean {
  return (
    isAccepted(write) && write.end?.event.kind === 'replied' && write.end.event.guess?.result !== undefined
  );
}
