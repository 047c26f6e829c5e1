/** Generates the client requests and network partitions of a Maelstrom test (Jepsen's workbench) from the seed. */
import { Dice, openStream } from '../../base/lib/random.ts';
import type { Act, UnnumberedAct } from '../../sim/acts/act.ts';
import type { CallBody } from '../../sim/workloads/workload.ts';
import { CALL_TIMEOUT_TICKS } from '../faults/compound/call.ts';
import { drawPartitionShape, SHAPE_NAMES } from '../faults/compound/partition-shapes.ts';
import { shuffle } from '../faults/expansion/choose-hosts.ts';
import { createFaultActs, type ExpansionContext, numberActs } from '../faults/expansion/expansion.ts';
import { estimateMaxLatency } from '../faults/links/latency.ts';
import type { MaelstromFields } from '../file/maelstrom-fields.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { WorkloadParameters } from '../maelstrom/call-workload.ts';
import { listNodeNames } from '../maelstrom/node-names.ts';
import { WORKLOADS } from '../maelstrom/workloads.ts';

/** First act numbers for generated calls and partitions, far above those of the entries in `faults`. */
const FIRST_CALL_NUMBER = 1_000_000_000;
const FIRST_PARTITION_NUMBER = 1_900_000_000;

/** The tick at which setup messages such as `topology` are sent: after all nodes are up, before the first request. */
const SETUP_TICK = 500;
/** How long the cluster may converge before the final reads. Source: `gen/sleep 10` in maelstrom/core.clj. */
const RECOVERY_TICKS = 10_000;
/** Request times are drawn at this sub-tick resolution, so that high rates do not suffer from rounding. */
const FRACTIONS_PER_TICK = 1000;
const TICKS_PER_SECOND = 1000;
/** The timeout of `lin-kv` clients, as a multiple of the network's latency. */
const LIN_KV_TIMEOUT_FACTOR = 10;

/** Returns the tick at which the clients stop, and how much longer the run must continue. */
export function planCallTimes({ workload, start, ticks: durationTicks }: MaelstromFields) {
  const recoveryTicks = WORKLOADS[workload].finalCalls === undefined ? 0 : RECOVERY_TICKS;
  // One more tick, so that the timeout of the last call still falls within the run.
  return { endTick: start + durationTicks, convergeTicks: recoveryTicks + CALL_TIMEOUT_TICKS + 1 };
}

/**
 * Returns the client calls and partitions of the file's `maelstrom` section as acts (scheduled steps). They
 * are fixed before the run, so shrinking can remove any of them without affecting the others.
 */
export function planMaelstromActs(file: ScenarioFile, context: ExpansionContext): readonly Act[] {
  const { maelstrom } = file;
  if (maelstrom === undefined) return [];
  const { endTick } = planCallTimes(maelstrom);
  const nodes = listNodeNames(
    context.hostCount,
    typeof file.protocol === 'object' ? file.protocol.firstNode : 0,
  );
  const callActs = createCallActs(maelstrom, nodes, endTick, chooseTimeout(file), context);
  return [...numberActs(callActs, FIRST_CALL_NUMBER), ...createPartitionActs(maelstrom, endTick, context)];
}

/** Returns a workload's setup calls, its random calls up to `endTick`, and its final reads. */
function createCallActs(
  maelstrom: MaelstromFields,
  nodes: readonly string[],
  endTick: number,
  timeoutTicks: number,
  context: ExpansionContext,
): readonly UnnumberedAct[] {
  const { hostCount: nodeCount } = context;
  const { clients: clientCount = nodeCount } = maelstrom;
  const plan: WorkloadParameters = { ...maelstrom, nodes, clientCount };
  const { createSetupCall, createGenerator, finalCalls = [] } = WORKLOADS[maelstrom.workload];
  const callActs: UnnumberedAct[] = [];
  const addCall = (at: number, client: number, body: CallBody, options: { isFinal?: true } = {}): void => {
    // Clients are spread over the nodes round-robin, and each stays with its node.
    const host = ((client - 1) % nodeCount) + 1;
    callActs.push({
      kind: 'call',
      at,
      client,
      by: host,
      body: JSON.stringify(body),
      timeoutTicks,
      ...options,
    });
  };
  if (createSetupCall !== undefined)
    // Client numbers up to `nodeCount` equal their host's, so this reaches every node once.
    for (let node = 1; node <= nodeCount; node += 1) addCall(SETUP_TICK, node, createSetupCall(plan));
  const dice = new Dice(openStream(context.seed, 'maelstrom/calls'));
  const drawCall = createGenerator(plan);
  const clientNumbers = Array.from({ length: clientCount }, (_, index) => index + 1);
  let clientOrder: readonly number[] = [];
  for (const [callIndex, at] of drawCallTicks(maelstrom, endTick, context).entries()) {
    // Clients take turns, in an order that is reshuffled for each round.
    const turnIndex = callIndex % clientCount;
    if (turnIndex === 0)
      clientOrder = shuffle(clientNumbers, context, FIRST_CALL_NUMBER + callIndex, 'order');
    addCall(at, clientOrder[turnIndex] ?? 1, drawCall(dice));
  }
  for (const body of finalCalls)
    for (const client of clientNumbers) addCall(endTick + RECOVERY_TICKS, client, body, { isFinal: true });
  return callActs;
}

/** Returns the client timeout. For `lin-kv` it depends on the latency, but is at least one second. */
function chooseTimeout({ maelstrom, network }: ScenarioFile): number {
  if (maelstrom?.workload !== 'lin-kv') return CALL_TIMEOUT_TICKS;
  const tailFactor = 1; // Take an exponential latency at its mean.
  return Math.max(TICKS_PER_SECOND, LIN_KV_TIMEOUT_FACTOR * estimateMaxLatency(network.latency, tailFactor));
}

/** Draws the ticks of all calls, at `rate` calls per second. Gaps are uniform between zero and twice the mean. */
function drawCallTicks(
  { start, rate }: MaelstromFields,
  endTick: number,
  context: ExpansionContext,
): readonly number[] {
  if (rate === 0) return [];
  const dice = new Dice(openStream(context.seed, 'maelstrom/times'));
  // Gaps of more than a second are drawn in whole ticks, since a draw has a limited range.
  const unit = rate < 1 ? FRACTIONS_PER_TICK : 1;
  const meanInterval = (TICKS_PER_SECOND * FRACTIONS_PER_TICK) / (rate * unit);
  const ticks: number[] = [];
  for (let time = start * FRACTIONS_PER_TICK; ;) {
    time += unit * dice.below(Math.max(1, Math.floor(2 * meanInterval) + 1));
    const tick = Math.floor(time / FRACTIONS_PER_TICK);
    if (tick >= endTick) return ticks;
    ticks.push(tick);
  }
}

/**
 * Alternates healthy periods with partitions of random shapes. Both last `partitions` ticks on average.
 * Source: `partition-package` in jepsen/nemesis/combined.clj.
 */
function createPartitionActs(
  { partitions: meanTicks, start }: MaelstromFields,
  endTick: number,
  context: ExpansionContext,
): readonly Act[] {
  if (meanTicks === undefined || context.hostCount < 2) return [];
  const acts: Act[] = [];
  const dice = new Dice(openStream(context.seed, 'maelstrom/partitions'));
  // Uniform from 1 tick to twice the mean, in thousandths of the mean.
  const drawDuration = (): number => 1 + Math.floor((dice.below(2000) * meanTicks) / 1000);
  const oneWay = false;
  for (let at = start + drawDuration(); at < endTick; at += drawDuration()) {
    const until = Math.min(at + drawDuration(), endTick);
    const firstActNumber = FIRST_PARTITION_NUMBER + acts.length;
    const faults = drawPartitionShape(dice.pick(SHAPE_NAMES), oneWay, firstActNumber, context);
    acts.push(...numberActs(createFaultActs({ at, until }, firstActNumber, faults), firstActNumber));
    at = until;
  }
  return acts;
}
