/** Draws the requests and partitions of a Maelstrom test from the seed, as acts. */
import { Dice, openStream } from '../../lib/random.ts';
import type { Act } from '../act.ts';
import { CALL_TIMEOUT_TICKS } from '../faults/compound/call.ts';
import { drawPartitionShape, PARTITION_SHAPES } from '../faults/compound/partition-shapes.ts';
import { estimateMaxLatency } from '../faults/links/latency.ts';
import type { MaelstromFields } from '../file/maelstrom-fields.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { CallBody, CallPlan, CallWorkload } from '../maelstrom/call-workload.ts';
import { listNodeNames } from '../maelstrom/node-names.ts';
import { WORKLOADS } from '../maelstrom/workloads.ts';
import { shuffle } from './choose-hosts.ts';
import type { Expansion, UnnumberedAct } from './expansion.ts';

/** Numbers of acts that no entry of a file has: those of calls and partitions. */
const FIRST_CALL_NUMBER = 1_000_000_000;
const FIRST_PARTITION_NUMBER = 1_900_000_000;

/** Time of the topology messages, before the first request, when all nodes run. Unit: ticks. */
const TOPOLOGY_TICK = 500;
/** Time to converge before the final reads. Unit: ticks. Source: `gen/sleep 10` in maelstrom/core.clj. */
const RECOVERY_TICKS = 10_000;
/** Parts of a tick in which the times of requests are drawn. */
const FRACTIONS_PER_TICK = 1000;

/** When the clients of Maelstrom stop, and how long the run continues. */
export function planCallTimes({ workload, start, ticks }: MaelstromFields): {
  readonly at: number;
  readonly convergeTicks: number;
} {
  const { finalCalls }: CallWorkload = WORKLOADS[workload];
  return {
    at: start + ticks,
    convergeTicks: (finalCalls === undefined ? 0 : RECOVERY_TICKS) + CALL_TIMEOUT_TICKS + 1,
  };
}

/**
 * The requests of Maelstrom's clients, and its partitions, as acts: each can be left out without changing the
 * others.
 */
export function planCalls(file: ScenarioFile, expansion: Expansion): readonly Act[] {
  const { maelstrom } = file;
  if (maelstrom === undefined) return [];
  const { nodes } = expansion;
  const { clients = nodes } = maelstrom;
  const plan: CallPlan = { ...maelstrom, nodes: listNodeNames(nodes), clients };
  const { createSetupCall, createGenerator, finalCalls = [] }: CallWorkload = WORKLOADS[maelstrom.workload];
  const timeoutTicks = chooseTimeout(file);
  const { at: endTick } = planCallTimes(maelstrom);
  const drafts: UnnumberedAct[] = [];
  const addCall = (at: number, client: number, body: CallBody, isFinal: boolean): void => {
    const host = ((client - 1) % nodes) + 1;
    const message = { client, by: host, body: JSON.stringify(body), timeoutTicks };
    drafts.push({ kind: 'call', at, ...message, ...(isFinal ? { isFinal } : {}) });
  };
  if (createSetupCall !== undefined)
    for (let node = 1; node <= nodes; node += 1) addCall(TOPOLOGY_TICK, node, createSetupCall(plan), false);
  const dice = new Dice(openStream(expansion.seed, 'maelstrom/calls'));
  const drawCall = createGenerator(plan);
  const clientNumbers = Array.from({ length: clients }, (_, index) => index + 1);
  let clientOrder: readonly number[] = [];
  for (const [callIndex, at] of drawTimes(maelstrom, endTick, expansion).entries()) {
    // All clients take turns, in another order each time.
    const turnIndex = callIndex % clients;
    if (turnIndex === 0)
      clientOrder = shuffle(clientNumbers, expansion, FIRST_CALL_NUMBER + callIndex, 'order');
    addCall(at, clientOrder[turnIndex] ?? 1, drawCall(dice), false);
  }
  for (const body of finalCalls)
    for (const client of clientNumbers) addCall(endTick + RECOVERY_TICKS, client, body, true);
  return [
    ...drafts.map((draft, index): Act => ({ ...draft, number: FIRST_CALL_NUMBER + index })),
    ...planPartitions(maelstrom, endTick, expansion),
  ];
}

/** The timeout of clients. For `lin-kv` it is ten times the latency, and at least a second. */
function chooseTimeout({ maelstrom, network }: ScenarioFile): number {
  if (maelstrom?.workload !== 'lin-kv') return CALL_TIMEOUT_TICKS;
  return Math.max(1000, 10 * estimateMaxLatency(network.latency, 1));
}

/** Random intervals between zero and twice the mean, from the start on. */
function drawTimes(
  { start, rate }: MaelstromFields,
  endTick: number,
  expansion: Expansion,
): readonly number[] {
  if (rate === 0) return [];
  const dice = new Dice(openStream(expansion.seed, 'maelstrom/times'));
  const meanInterval = (1000 * FRACTIONS_PER_TICK) / rate;
  const times: number[] = [];
  for (let at = start * FRACTIONS_PER_TICK; ; ) {
    at += dice.below(Math.max(1, Math.floor(2 * meanInterval) + 1));
    const tick = Math.floor(at / FRACTIONS_PER_TICK);
    if (tick >= endTick) return times;
    times.push(tick);
  }
}

const SHAPES = Object.keys(PARTITION_SHAPES) as readonly (keyof typeof PARTITION_SHAPES)[];

/** Consecutive partitions of random shapes. Source: `partition-package` in jepsen/nemesis/combined.clj. */
function planPartitions(
  { partitions, start }: MaelstromFields,
  endTick: number,
  expansion: Expansion,
): readonly Act[] {
  if (partitions === undefined || expansion.nodes < 2) return [];
  const acts: Act[] = [];
  const dice = new Dice(openStream(expansion.seed, 'maelstrom/partitions'));
  const drawDuration = (): number => 1 + Math.floor((dice.below(2000) * partitions) / 1000);
  for (let at = start + drawDuration(); at < endTick; at += drawDuration()) {
    const until = Math.min(at + drawDuration(), endTick);
    const number = FIRST_PARTITION_NUMBER + acts.length;
    for (const partition of drawPartitionShape(dice.pick(SHAPES), false, number, expansion)) {
      const fault = FIRST_PARTITION_NUMBER + acts.length;
      acts.push({ kind: 'install-fault', at, number: fault, fault, linkFault: partition });
      acts.push({ kind: 'remove-fault', at: until, number: fault + 1, fault });
    }
    at = until;
  }
  return acts;
}
