/** Tells how a host has died, or how the cluster has ceased to serve: from the last success to the first error. */

import { formatCount } from '../../../../base/lib/words.ts';
import { type Access, isWrite } from '../../../../check/recovery/accesses.ts';
import { listAnsweringHosts } from '../../../../check/recovery/hosts.ts';
import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import type { Stop } from '../../../../runner/explain/steps/line.ts';
import { createWording } from '../../../../runner/run/create-wording.ts';
import type { TraceEvent } from '../../../../sim/trace/event.ts';
import { findServer } from '../../../../sim/trace/event.ts';
import { formatProgramBody, sanitize, shorten } from '../../../../sim/trace/format/name.ts';
import { formatOperation } from '../../../../sim/trace/format/operation.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';
import { listRunAccesses, locateEvent } from './accesses.ts';
import { findReplyStop } from './follow-messages.ts';
import { joinPeriods, listPeriods, type Period } from './periods.ts';
import type { Place } from './sighting.ts';
import { tellDeath } from './tell-death.ts';
import { tellFault } from './tell-fault.ts';
import type { RankedStep } from './tell-trail.ts';

export interface DraftStory {
  readonly steps: readonly RankedStep[];
  /** Those of the steps that are counted if there is no room for them. */
  readonly faults: readonly RankedStep[];
}

/** So many faults that had ended before the last success are told, since a bug may show late. */
const EARLIER_FAULTS = 2;
/** If no more faults than this follow the first error, each of them may matter. */
const FEW_LATER_FAULTS = 5;
/** The stacks of each take another run. */
const MAX_HANGING_HOSTS = 3;
const MAX_ERROR_LENGTH = 130;

/** Returns undefined if the run does not show where the trouble began. */
export function tellOutage(
  run: WatchedRun,
  checker: 'recovery' | 'no-panic',
  witness: TraceWitness,
): DraftStory | undefined {
  if (witness.isOfBaseline) return undefined;
  const accesses = listRunAccesses(run);
  if (witness.node === undefined) return tellRefusals(run, accesses, witness);
  const host = hostNumber(witness.node, run.scenario.hosts.length);
  const death = tellDeath(run, host, checker === 'no-panic' ? witness.events.at(-1) : undefined);
  const success = accesses.findLast(
    ({ outcome, end }) =>
      outcome === 'ok' && findServer(end?.event) === host && (end?.event.tick ?? 0) <= death.to.tick,
  );
  const first = success && tellAccess(run, success, 'the last success');
  const faults = tellFaults(run, death.fromTick, death.to, death.causes);
  return { steps: [...(first ? [first] : []), ...death.steps, ...faults], faults };
}

function tellRefusals(
  run: WatchedRun,
  accesses: readonly Access[],
  { events }: TraceWitness,
): DraftStory | undefined {
  const last = accesses.findLast(({ call }) => events.includes(call.event));
  if (last === undefined) return undefined;
  const alike = listAlike(run, accesses, last);
  const successIndex = alike.findLastIndex(isServed);
  const [success, [error, ...later]] = [alike[successIndex], alike.slice(successIndex + 1)];
  if (error === undefined) return undefined;
  const final = later.at(-1) ?? error;
  const from = success ? locateEvent(run, success.call.event) : { tick: 0, eventIndex: 0 };
  const to = locateEvent(run, (final.end ?? final.call).event);
  const faults = tellFaults(run, from.tick, locateEvent(run, error.call.event), [], to.tick);
  // The host that the last step names comes first.
  const lastErrors = [...new Map([final, error, ...later].map((one) => [one.call.event.node, one])).values()];
  // A host may still refuse requests while the threads of its consensus are in a deadlock.
  const isSilent = lastErrors.some(isUnanswered);
  const role = isSilent ? 'hang' : 'refusal';
  const stops = (isSilent ? lastErrors.filter(isUnanswered) : lastErrors).map(
    ({ call }, index): Stop => ({
      host: hostNumber(call.event.node, run.scenario.hosts.length),
      tick: to.tick,
      role: index < MAX_HANGING_HOSTS ? role : undefined,
    }),
  );
  const steps = [
    ...(success ? [tellAccess(run, success, 'the last success')] : []),
    ...(final === error ? [] : [tellAccess(run, error, 'the first error')]),
    {
      ...tellAccess(run, final, `the last of ${formatCount(1 + later.length, 'error')} in a row`),
      stops,
    },
    ...faults,
  ];
  return { steps, faults };
}

/** Returns the widest class of accesses like this one of which none was served after the load. */
function listAlike({ events }: WatchedRun, accesses: readonly Access[], failed: Access): readonly Access[] {
  const loadEndTick = events.find(({ kind }) => kind === 'recovery-began')?.tick ?? 0;
  const host = ({ call }: Access): boolean => call.event.node === failed.call.event.node;
  const kind = (access: Access): boolean => isWrite(access) === isWrite(failed);
  const key = (access: Access): boolean => access.key === failed.key;
  const classes = [[], [kind], [host], [kind, host], [kind, key], [kind, key, host]].map((traits) =>
    accesses.filter((access) => traits.every((isSame) => isSame(access))),
  );
  return (
    classes.find((alike) => !alike.some((one) => isServed(one) && one.call.event.tick >= loadEndTick)) ??
    classes.at(-1) ??
    []
  );
}

function isServed({ outcome, isDeclined }: Access): boolean {
  return outcome === 'ok' || isDeclined === true;
}

function isUnanswered(access: Access): boolean {
  return listAnsweringHosts([access]).length === 0;
}

function tellAccess(run: WatchedRun, access: Access, title: string): RankedStep {
  const {
    call: { event: call },
    end: { event: end } = {},
  } = access;
  const { name, time } = createWording(run.scenario);
  const host = hostNumber(findServer(end) ?? call.node, run.scenario.hosts.length);
  const request = call.kind === 'requested' ? formatOperation(call.operation) : formatProgramBody(call.text);
  const failure = access.outcome === 'failed' ? 'is refused' : 'gets an error';
  const result = isServed(access) ? 'it is served' : isUnanswered(access) ? 'has no reply' : failure;
  const text = `${title}: a client sends ${request} to ${name(host)}, and ${result}${end ? ` at ${time(end.tick)}` : ''}`;
  const reply = end && !isUnanswered(access) ? findReplyStop(run, locateEvent(run, end)) : undefined;
  const error = end && !isServed(access) ? findErrorText(run, end) : undefined;
  return {
    ...locateEvent(run, call),
    text: sanitize(error === undefined ? text : `${text}: ${shorten(error, MAX_ERROR_LENGTH)}`),
    rank: 0,
    stops: [reply?.host === host ? reply : { host, tick: (end ?? call).tick }],
  };
}

/** A client records its error just before the end of its operation. */
function findErrorText({ events }: WatchedRun, end: TraceEvent): string | undefined {
  const event = events[events.indexOf(end) - 1];
  return event?.kind === 'noted' && event.note.kind === 'process-remark' && event.note.failed
    ? event.note.text
    : undefined;
}

/**
 * Tells the faults up to the first error, of which the latest matter most. The first errors may be the normal effect of
 * a fault, so later ones up to `lastTick` follow if there is room.
 * @param causes periods that are told in any case
 */
function tellFaults(
  run: WatchedRun,
  fromTick: number,
  error: Place,
  causes: readonly Period[],
  lastTick = -1,
): readonly RankedStep[] {
  const isCause = ({ from, condition, hosts }: Period): boolean =>
    causes.some(
      (cause) =>
        cause.from.tick === from.tick &&
        cause.condition === condition &&
        hosts.some((host) => cause.hosts.includes(host)),
    );
  const periods = joinPeriods(listPeriods(run).filter((period) => !isCause(period)));
  const before = periods.filter(({ from }) => from.eventIndex < error.eventIndex);
  const ended = before.filter(({ to }) => (to?.tick ?? Infinity) < fromTick);
  const near = before.filter((period) => !ended.includes(period));
  const after = periods.filter(({ from }) => from.eventIndex > error.eventIndex && from.tick <= lastTick);
  return [
    ...causes.map((period) => tellFault(run, period, 0)),
    ...(causes.length > 0 ? [] : ended.slice(-EARLIER_FAULTS)).map((period) => tellFault(run, period, 5)),
    ...near.map((period, index) => tellFault(run, period, 2 - index / near.length)),
    ...after.map((period) => tellFault(run, period, after.length <= FEW_LATER_FAULTS ? 2 : 6)),
  ];
}
