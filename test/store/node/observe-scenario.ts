import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { bytesOf } from './repair/wire-size.ts';

/** Plays a scenario file without its title, with seed 1. */
export function observeScenario(text: string, onEvent: (event: TraceEvent) => void): void {
  playSimulation(
    readScenarioFile(`title: t\n${text}`, 'observed.yaml').build(1),
    createRecorder({ onEvent }),
  );
}

/** What a real node does besides: it claims its ID, compares clocks, retires promises and reports its memory. */
export const SERVER_TASKS =
  'bootLikeServer: on, maxClockSkewTicks: 10000, retireIntervalTicks: 1000, maxMemoryBytes: 1000000';

const [IDLE_FROM, IDLE_UNTIL] = [8_000, 14_000];

/** Returns what one node sends per second with the times of real nodes, long after the start. The bytes leave out gossip. */
export function measureIdleTraffic(nodes: number, settings = ''): { messages: number; bytes: number } {
  const share = 1_000 / (IDLE_UNTIL - IDLE_FROM) / nodes;
  const traffic = { messages: 0, bytes: 0 };
  const text = `profile: lan\ncluster: { nodes: ${nodes}, tokens: 4 }\nsettings: { ${settings} }\nend: ${IDLE_UNTIL}`;
  observeScenario(text, (event) => {
    if (event.kind !== 'sent' || event.tick < IDLE_FROM) return;
    traffic.messages += share;
    if (event.message.kind !== 'gossip') traffic.bytes += share * bytesOf(event.message as Message);
  });
  return traffic;
}
