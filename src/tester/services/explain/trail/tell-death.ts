/** Tells the exit of a process that dies, or that keeps it from starting again, and what had happened to its files. */

import { findLastError, markStackNoise } from '../../../../base/lib/error-cause.ts';
import { toPlainText } from '../../../../base/lib/terminal-codes.ts';
import { maskVaryingWords } from '../../../../base/lib/varying-words.ts';
import { formatCount } from '../../../../base/lib/words.ts';
import { chooseLastLines } from '../../../../check/trace/process-failure.ts';
import type { EventOf } from '../../../../check/trace/trace-index.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import type { Stop } from '../../../../runner/explain/steps/line.ts';
import { createWording } from '../../../../runner/run/create-wording.ts';
import { describeEvent } from '../../../../runner/run/trace.ts';
import { STEADY_MS } from '../../../../scenario/processes.ts';
import { isRuntimeFile } from '../../../../sim/trace/disk-event.ts';
import { findServer, type RareEvent } from '../../../../sim/trace/event.ts';
import { sanitize, shorten } from '../../../../sim/trace/format/name.ts';
import { formatLogLine } from '../../../../sim/trace/process-note.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';
import { listRunAccesses, locateEvent } from './accesses.ts';
import { isStop, listPeriods, type Period } from './periods.ts';
import type { Place } from './sighting.ts';
import type { RankedStep } from './tell-trail.ts';

export interface Death {
  readonly steps: readonly RankedStep[];
  /** The faults that have stopped the host before, or have damaged its files. */
  readonly causes: readonly Period[];
  /** The span in which other faults may matter. */
  readonly fromTick: number;
  readonly to: Place;
}

const MAX_LINE_LENGTH = 200;

/** @param panic an event at the exit to tell. Without it, that is the first of the starts that fail until the end. */
export function tellDeath(run: WatchedRun, host: number, panic: RareEvent | undefined): Death {
  const { events, scenario } = run;
  const wording = createWording(scenario);
  const outages = listPeriods(run).filter((period) => isStop(period) && period.hosts.includes(host));
  const exits = panic
    ? outages.filter((one) => isOwnExit(run, one) && one.from.tick >= panic.tick).slice(0, 1)
    : withoutHarmlessExits(run, host, outages, listLastExits(run, outages));
  const [exit] = exits;
  const to = exit?.from ?? { tick: events.at(-1)?.tick ?? 0, eventIndex: events.length - 1 };
  const earlier = outages.filter(({ from }) => from.eventIndex < to.eventIndex);
  const last = earlier.at(-1);
  // A process that has run for long did not die of its start.
  const isAtStart = !panic || to.tick - (last?.to?.tick ?? to.tick) < STEADY_MS;
  const damage = earlier.findLast(({ from }) => hasDamage(run, host, from));
  // A start may take so long to fail that it counts as steady, which must not hide the fault before it.
  const fault = panic ? undefined : earlier.findLast((period) => !isOwnExit(run, period));
  // Damage may end a process once, and keep it down only after further crashes.
  const firstExit = earlier.find((period) => isOwnExit(run, period));
  const previous = firstExit && earlier[earlier.indexOf(firstExit) - 1];
  const firstDamage = isAtStart && previous && hasDamage(run, host, previous.from) ? previous : undefined;
  const causes = isAtStart
    ? [...new Set([firstDamage, damage, fault, last])].filter((period) => period !== undefined)
    : [];

  const log = listLog(run, host, last, to);
  const isNoise = markStackNoise(log.map(({ note }) => (note.kind === 'said' ? note.text : note.kind)));
  const telling = log.filter((_, index) => !isNoise[index]);
  const steps = chooseLastLines(telling).map((event): RankedStep => {
    const place = locateEvent(run, event);
    const text = sanitize(
      shorten(toPlainText(describeEvent(event, wording)).replaceAll('\n', ' '), MAX_LINE_LENGTH),
    );
    const stop: Stop = {
      host,
      tick: event.tick,
      ...(event.tick === exit?.from.tick && { call: { kind: 'exit' } }),
    };
    if (place.eventIndex !== exit?.from.eventIndex) return { ...place, text, rank: 0, stops: [stop] };
    const more =
      exits.length > 1 ? `; after that, it ends by itself ${formatCount(exits.length - 1, 'more time')}` : '';
    return { ...place, text: text + more, rank: 0, stops: [{ ...stop, role: 'exit' }] };
  });
  if (firstExit && firstDamage) {
    const [line] = listLog(run, host, firstDamage, firstExit.from).flatMap(({ tick, note }) =>
      note.kind === 'said' && tick === firstExit.from.tick
        ? `, and prints: ${shorten(toPlainText(note.text), MAX_LINE_LENGTH)}`
        : [],
    );
    const text = `${wording.name(host)} ends by itself for the first time${line ?? ''}`;
    steps.push({ ...firstExit.from, text, rank: 0, isFault: true });
  }
  if (exit === undefined)
    steps.push({
      ...to,
      text: `${wording.name(host)} still does not listen on its port`,
      rank: 0,
      stops: [{ host, tick: to.tick, role: 'hang' }],
    });
  return {
    steps,
    causes,
    fromTick: causes.at(-1)?.from.tick ?? to.tick,
    to: exit?.from ?? last?.to ?? to,
  };
}

function isOwnExit({ events }: WatchedRun, { from }: Period): boolean {
  const event = events[from.eventIndex];
  return event?.kind === 'noted' && (event.note.kind !== 'process-killed' || event.note.panic !== undefined);
}

/** Returns the exits since the process last stayed up. If it then ended by itself, that exit is the first. */
function listLastExits(run: WatchedRun, outages: readonly Period[]): readonly Period[] {
  const steady = outages.findLastIndex(({ to, hosts }, index) => {
    if (to === undefined) return false;
    const events = run.events.slice(to.eventIndex, (outages[index + 1]?.from.eventIndex ?? Infinity) + 1);
    // The heal ends a period, although the process may still wait for its restart.
    const start = events.find(
      (event) =>
        event.kind === 'noted' &&
        event.note.kind === 'process-restarted' &&
        hosts.includes(hostNumber(event.node, run.scenario.hosts.length)),
    );
    return (events.at(-1)?.tick ?? 0) - (start ?? to).tick >= STEADY_MS;
  });
  const exits = outages.slice(steady + 1).filter((period) => isOwnExit(run, period));
  return exits.length > 0 ? exits : outages.slice(-1).filter((period) => isOwnExit(run, period));
}

/**
 * An exit did not keep the host down if the host has served since, until a fault stopped it, or if the last starts all
 * fail with another error.
 */
function withoutHarmlessExits(
  run: WatchedRun,
  host: number,
  outages: readonly Period[],
  exits: readonly Period[],
): readonly Period[] {
  const findError = (exit: Period): string => {
    const log = listLog(run, host, outages[outages.indexOf(exit) - 1], exit.from);
    return maskVaryingWords(
      findLastError(log.flatMap(({ note }) => (note.kind === 'said' ? note.text : []))) ?? '',
    );
  };
  const servedTick =
    listRunAccesses(run).findLast(({ outcome, end }) => outcome === 'ok' && findServer(end?.event) === host)
      ?.call.event.tick ?? 0;
  const next = outages.find(({ from }) => from.tick >= servedTick);
  const later = exits.filter(({ from }) => !next || isOwnExit(run, next) || from.tick >= servedTick);
  const errors = later.map(findError);
  const alike = later.slice(errors.findLastIndex((error) => error !== errors.at(-1)) + 1);
  return alike.length > 1 ? alike : later.length > 0 ? later : exits;
}

/** Returns what a host has logged since an outage began. */
function listLog(
  { events, scenario }: WatchedRun,
  host: number,
  since: Period | undefined,
  to: Place,
): readonly EventOf<'noted'>[] {
  return events
    .slice((since?.from.eventIndex ?? -1) + 1, to.eventIndex + 1)
    .filter((event) => event.kind === 'noted')
    .filter(
      ({ node, note }) =>
        hostNumber(node, scenario.hosts.length) === host && formatLogLine(note) !== undefined,
    );
}

function hasDamage({ disks = [] }: WatchedRun, host: number, { tick }: Place): boolean {
  return disks.some(
    (event) =>
      event.kind === 'power-failure' &&
      event.host === host &&
      event.tick === tick &&
      event.dropped.some(({ path }) => !isRuntimeFile(path)),
  );
}
