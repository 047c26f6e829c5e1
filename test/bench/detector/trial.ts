import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import { measureMessage } from '../../../src/store/format/message-size.ts';
import type { DetectorName } from '../../../src/store/node/settings.ts';

/** Nobody is measured before, so that all have joined. */
const SETTLED = 12_000;
const CRASH = 16_000;
const WATCHED = 12_000;
const VICTIM = 2;

export interface Trial {
  /** From the crash, for each survivor, in seconds. */
  readonly suspected: readonly number[];
  readonly falseSuspicions: number;
  /** Node-hours that were watched. */
  readonly nodeHours: number;
  /** While nobody fails. */
  readonly bytesPerNodeSecond: number;
}

/** One group at profile lan that loses this share of all packets, and one member. */
export function trial(detector: DetectorName, nodes: number, lossPercent: number, seed: number): Trial {
  const text = `title: t
profile: lan
settings: { detector: ${detector}, antiEntropyIntervalTicks: 0, rememberMembers: off, agreedRing: off }
cluster: { nodes: ${nodes}, tokens: 1 }
network: { latency: { min: 1, max: 3 }, loss: ${lossPercent}% }
faults: [{ at: ${CRASH}, crash: n${VICTIM} }]
end: ${CRASH + WATCHED}
`;
  const watch = new Watch();
  simulate(readScenarioFile(text, 'detector.yaml').build(seed), { onEvent: (event) => watch.see(event) });
  const quietSeconds = ((CRASH - SETTLED) / 1_000) * nodes;
  return {
    suspected: [...watch.suspected.values()],
    falseSuspicions: watch.falseSuspicions,
    nodeHours: (nodes * (CRASH + WATCHED - SETTLED)) / 3_600_000,
    bytesPerNodeSecond: watch.bytes / quietSeconds,
  };
}

class Watch {
  readonly suspected = new Map<number, number>();
  falseSuspicions = 0;
  bytes = 0;

  see(event: TraceEvent): void {
    if (event.tick < SETTLED) return;
    if (event.kind === 'sent' && event.tick < CRASH) this.bytes += measureMessage(event.message);
    if (event.kind !== 'noted') return;
    const { note, node, tick } = event;
    if (note.kind !== 'member-suspected') return;
    if (note.member === VICTIM && tick >= CRASH) {
      if (!this.suspected.has(node)) this.suspected.set(node, (tick - CRASH) / 1_000);
    } else if (node !== VICTIM || tick < CRASH) this.falseSuspicions += 1;
  }
}
