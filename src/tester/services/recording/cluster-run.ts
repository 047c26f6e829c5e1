/** What the page of a cluster shows, as plain data. Hosts count from 1, and times are in milliseconds. */

import { formatCount } from '../../../base/lib/words.ts';
import { toOutcome } from '../../../check/calls/call-history.ts';
import { isDefiniteAnswer } from '../../../check/trace/trace-index.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import { isWorkloadHost, nameServiceHosts, runsApplication } from '../../../scenario/processes.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { type LogLine, listDroppedLines, toLogLines } from '../explain/host-log.ts';
import { listDelays } from '../explain/trail/delays.ts';
import { formatPeriod, type HostCondition, joinPeriods, listPeriods } from '../explain/trail/periods.ts';
import type { Sighting } from '../explain/trail/sighting.ts';
import { findElementTrail, findTrail } from '../explain/trail/trail.ts';

export interface ClusterRun {
  readonly headline: string;
  readonly hostNames: readonly string[];
  /** The hosts that have a lane: those of services. */
  readonly servers: readonly number[];
  readonly periods: readonly ShownPeriod[];
  readonly operations: readonly ShownOperation[];
  /** When the load ended, if final reads followed. */
  readonly finalReadsFrom: number | undefined;
  /** The way of the value that the failure is about. */
  readonly trail: readonly Sighting[];
  readonly logs: readonly LogLine[];
}

export interface ShownPeriod {
  readonly condition: HostCondition;
  readonly hosts: readonly number[];
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** A read of a key without a value is `ok`. */
export type ShownOperation = readonly [start: number, latency: number, outcome: 'ok' | 'failed' | 'unknown'];

/** Of a longer log, the page has the lines around the failure. */
const MAX_LOG_LINES = 50_000;
const MAX_LINE_LENGTH = 1000;

export function describeCluster(run: WatchedRun, witness: TraceWitness | undefined): ClusterRun {
  const { scenario, events, disks = [] } = run;
  const { hosts } = scenario;
  const wording = createWording(scenario);
  const endTick = events.at(-1)?.tick ?? 0;
  const operations = listOperations(events);
  const logs = [
    ...events.flatMap((event) => toLogLines(event, hosts.length)),
    ...disks.flatMap(listDroppedLines),
  ].sort((a, b) => a.tick - b.tick);
  const firstLine = Math.max(
    0,
    logs.findIndex(({ tick }) => tick >= (witness?.events[0]?.tick ?? 0)) - MAX_LOG_LINES / 2,
  );
  return {
    headline: witness
      ? `failed: ${witness.why}`
      : `No check failed in a run of ${formatCount(operations.length, 'operation')}.`,
    hostNames: nameServiceHosts(hosts),
    servers: hosts
      .filter((host) => runsApplication(host) && !isWorkloadHost(host))
      .map(({ number }) => number),
    periods: [
      ...joinPeriods(listPeriods(run)).map((period) => ({
        ...period,
        from: period.from.tick,
        to: period.to?.tick ?? endTick,
        text: formatPeriod(period, wording),
      })),
      ...listDelays(run).map(({ host, tick, ms, text }) => ({
        condition: 'delayed' as const,
        hosts: [host],
        from: tick,
        to: tick + ms,
        text,
      })),
    ],
    operations,
    finalReadsFrom: events.find(({ kind }) => kind === 'recovery-began')?.tick,
    trail: (witness && (findTrail(run, witness) ?? findElementTrail(run, witness))?.sightings) ?? [],
    logs: logs
      .slice(firstLine, firstLine + MAX_LOG_LINES)
      .map((line) => ({ ...line, text: shorten(line.text, MAX_LINE_LENGTH) })),
  };
}

function listOperations(events: readonly TraceEvent[]): readonly ShownOperation[] {
  const operations: ShownOperation[] = [];
  const startTicks = new Map<string, number>();
  for (const event of events) {
    const end = (id: string, outcome: ShownOperation[2]): void => {
      const start = startTicks.get(id);
      if (start !== undefined && startTicks.delete(id)) operations.push([start, event.tick - start, outcome]);
    };
    if (event.kind === 'requested') startTicks.set(`request ${event.request}`, event.tick);
    else if (event.kind === 'called') startTicks.set(`call ${event.call}`, event.tick);
    else if (event.kind === 'gave-up') end(`request ${event.request}`, 'unknown');
    else if (event.kind === 'replied')
      end(`request ${event.request}`, isDefiniteAnswer(event.outcome) ? 'ok' : event.outcome.kind);
    else if (event.kind === 'returned')
      end(`call ${event.call}`, toOutcome(event.text && JSON.parse(event.text)));
  }
  return operations;
}
