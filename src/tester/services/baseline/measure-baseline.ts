/** The run without faults with which the test of a cluster begins. */

import { must } from '../../../base/lib/assert.ts';
import { isErrorLine } from '../../../base/lib/error-cause.ts';
import type { Script } from '../../../base/lib/script.ts';
import { listAttempts } from '../../../check/recovery/checkers.ts';
import { isAccepted, listOfferedHosts } from '../../../check/recovery/hosts.ts';
import { TraceIndex } from '../../../check/trace/trace-index.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import { type JudgedRun, judge } from '../../../runner/run/judge.ts';
import { listAccesses, readRecovery } from '../../../runner/run/recovery/judge-recovery.ts';
import { listIdleFunctions } from '../../../runner/run/recovery/judge-workload.ts';
import { closeSimulation } from '../../../runner/run/simulation.ts';
import { type CheckerName, RECOVERY_CHECKERS } from '../../../scenario/expectation.ts';
import { hasAdapter, type Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { findAtomicWorkload } from '../../../sim/workloads/workload-plan.ts';
import { CustomProtocolError, ResponseLimitError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { summarizeError } from '../../../systems/sandbox/error-context.ts';
import type { Baseline, BaselineFailure, Norm, Obstacle } from '../../plan/baseline.ts';
import { findStoreApi } from '../../plan/scenario.ts';
import { type BaselineNeeds, lengthenTimeout } from '../../scenario/expand/baseline.ts';
import type { NoteProgress } from '../hosting/services-code.ts';
import { WorkloadRequests } from '../hosting/workload-requests.ts';
import { learnDrifts } from '../responses/learn-changes.ts';
import { ClusterWatch, type ErrorCue, hashErrorKind } from './cluster-watch.ts';
import {
  describeHosts,
  describeResponses,
  describeSample,
  describeSharedHost,
  describeStorage,
  describeTimes,
} from './describe-baseline.ts';
import { DrivenCluster } from './driven-cluster.ts';
import { findReplicas } from './find-replicas.ts';
import { measureFailover } from './measure-failover.ts';
import { explainAccesses, explainLongResponses } from './obstacles.ts';
import { findStateProblem, forwardsReads } from './own-copies.ts';
import { ResponseProbe } from './probe-responses.ts';
import {
  canOverwrite,
  countHosts,
  countWritingHosts,
  createCensusReads,
  findsDelete,
  measureOperations,
  OPEN_NORM,
  runLoad,
} from './take-census.ts';

/** Whatever the seed of a run, its baseline has this one. */
export const BASELINE_SEED = 1;
/** The timeout until it is known how long operations take. */
const FIRST_TIMEOUT_TICKS = 15_000;
/** Other checkers need the scenario's own requests, faults or end. */
const CHECKERS: readonly CheckerName[] = [
  ...RECOVERY_CHECKERS,
  'no-panic',
  'register',
  'no-fabricated-value',
];

export function measureBaseline(
  scenario: Scenario,
  needs: BaselineNeeds,
  noteProgress?: NoteProgress,
  onEvent?: (event: RareEvent) => void,
): Baseline {
  const watch = needs.norm ? new ClusterWatch(scenario, noteProgress) : undefined;
  const cluster = new DrivenCluster(
    needs.norm ? { ...scenario, baseline: { norm: OPEN_NORM } } : scenario,
    watch,
  );
  if (onEvent) cluster.recorder.listen(onEvent);
  let baseline: Baseline = {};
  try {
    if (watch !== undefined) baseline = cluster.play(learnCluster(cluster, watch, needs));
    else {
      cluster.play(cluster.start());
      if (cluster.play(cluster.awaitWrite()) === undefined) return {};
    }
    return needs.failover && !baseline.obstacle
      ? { ...baseline, ...cluster.play(measureFailover(cluster)) }
      : baseline;
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    if (error.cause instanceof ResponseLimitError && needs.norm && !baseline.norm)
      return { norm: OPEN_NORM, obstacle: explainLongResponses(error.cause) };
    // A normal run will probably end in the same way, and show more.
    const reasons = [
      ...(baseline.reasons ?? []),
      `an error has ended the baseline: ${summarizeError(error)}`,
    ];
    return needs.norm ? { ...baseline, reasons } : {};
  } finally {
    closeSimulation(cluster.simulation);
  }
}

function* learnCluster(cluster: DrivenCluster, watch: ClusterWatch, needs: BaselineNeeds): Script<Baseline> {
  const { scenario, plan, queue, targets } = cluster;
  const [trace, events] = [new TraceIndex(), [] as RareEvent[]];
  const drifts: string[] = [];
  const errors = new Set<number>();
  cluster.recorder.listen((event) => {
    trace.add(event);
    // Without any fault, a number or name that changes is no outcome.
    if (event.kind === 'replied' && event.guess?.drifts) {
      const { guess: _, ...reply } = event;
      drifts.push(...event.guess.drifts);
      events.push(reply);
    } else if (event.kind !== 'noted' || event.note.kind !== 'said') events.push(event);
    else if (isErrorLine(event.note.text)) errors.add(hashErrorKind(event.note.text));
  });
  const finalReads = createCensusReads(cluster);
  const quotePeers = (cue?: ErrorCue): readonly string[] =>
    watch.quotePeerErrors(trace, createWording(scenario), cue);
  const judgeSoFar = (norm: Norm, stateProblem?: string): JudgedRun =>
    judge({ ...scenario, baseline: { norm, stateProblem } }, events);
  const stop = (obstacle: Obstacle, cue?: ErrorCue): Baseline => ({
    norm: OPEN_NORM,
    obstacle: { ...obstacle, evidence: [...obstacle.evidence, ...quotePeers(cue)] },
    failures: findFailures(scenario, judgeSoFar(OPEN_NORM)).filter(({ checker }) => checker === 'no-panic'),
  });
  const { timeoutTicks } = plan;
  if (needs.timeout) plan.timeoutTicks = FIRST_TIMEOUT_TICKS;
  yield* cluster.start();
  const startTick = cluster.now;
  watch.disks.followsChanges = true;

  const probed = hasAdapter(scenario) ? undefined : yield* new ResponseProbe(cluster).run();
  if (probed && 'obstacle' in probed) return stop(probed.obstacle, probed);
  // Before anything was learned, even a success looked like an error.
  trace.lastErrors.clear();
  const responses = probed?.responses;
  if (queue instanceof WorkloadRequests) queue.learned = responses;
  const readyTick = probed?.readyTick ?? (yield* cluster.awaitWrite());
  if (readyTick !== undefined) {
    yield* finalReads.recordStates('printed');
    yield* runLoad(cluster, trace);
  }
  const times = {
    startTicks: (readyTick ?? startTick) - startTick,
    operationTicks: measureOperations(listAccesses(trace, scenario)),
  };
  if (needs.timeout) plan.timeoutTicks = lengthenTimeout(timeoutTicks, times);
  if (readyTick !== undefined) yield* finalReads.run();
  watch.stop();
  const obstacle = explainAccesses(listAccesses(trace, scenario), trace, scenario);
  // The probes have shown that the requests are right, so a store that has since stopped serving is to blame itself.
  const hasBrokenDown = (): boolean =>
    probed !== undefined &&
    findFailures(scenario, judgeSoFar(OPEN_NORM)).some(({ checker }) => checker === 'recovery');
  if (obstacle !== undefined && !hasBrokenDown()) return stop(obstacle);

  const run = must(readRecovery(trace, scenario), 'final reads');
  const counts = countHosts(run);
  const stateProblem = findStateProblem(run, watch.run);
  const judged = judgeSoFar(counts, stateProblem);
  const failures = findFailures(scenario, judged);
  const open = judged.rows.find(({ checker, restsOnGuess }) => restsOnGuess && CHECKERS.includes(checker));
  const norm = {
    ...counts,
    writing: yield* countWritingHosts(cluster),
    overwrites: yield* canOverwrite(cluster, run),
    ...(responses && { responses: learnDrifts(responses, drifts) }),
  };
  const ownerCount =
    norm.writing > 1 ? 1 : Math.max(1, listOfferedHosts(listAttempts(run).filter(isAccepted)).length);
  const ports = scenario.roundLimits === undefined ? [] : watch.listPortsOfEqualServers();
  const leadsError = cluster.leader === undefined ? trace.lastErrors.get('leads') : undefined;
  const { writesFiles } = watch;
  const spread = watch.measureSpread(run.accesses);
  const lines = [
    ...failures.map(({ checker, why }) => `${checker} fails without any fault: ${why}`),
    ...(failures.length > 0 || norm.denying > 0 || norm.answering < targets.length ? quotePeers() : []),
    describeHosts(norm, targets.length, ownerCount),
    ...(responses ? describeResponses(responses, findStoreApi(scenario)) : []),
    describeStorage(spread, writesFiles),
    describeTimes(times, plan.timeoutTicks),
    ...describeSample(plan, targets.length),
    ...(leadsError === undefined ? [] : [`the leader must be guessed, since ${leadsError}`]),
  ];
  const reasons = [
    ...listIdleFunctions(trace, scenario).map(({ reason }) => `in the baseline, ${reason}`),
    ...(open ? [`in the baseline, ${open.checker} is undecided: ${open.seen}`] : []),
    ...(ports.length === 0 ? [] : [describeSharedHost(ports)]),
  ];
  for (const text of watch.listPeerErrors(createWording(scenario))) errors.add(hashErrorKind(text));
  const canDelete = yield* findsDelete(cluster);
  return {
    norm,
    ...times,
    canDelete,
    ownerCount,
    writesFiles,
    showsCopies: spread !== undefined && (spread.files > 0 ? spread.files > 1 : spread.hosts > 2),
    replicas: findReplicas(run, watch.run),
    forwardsReads: forwardsReads(run, watch.run),
    stateProblem,
    lines,
    failures,
    usualErrors: failures.length === 0 ? [...errors] : [],
    reasons,
    guesses: open && judged.caveats?.filter(({ kind }) => kind === 'guessed'),
  };
}

function findFailures(scenario: Scenario, { rows }: JudgedRun): readonly BaselineFailure[] {
  const ownChecker = findAtomicWorkload(scenario.workload?.kind)?.checker;
  return rows.flatMap(({ checker, met, witness }) => {
    if (met || witness === undefined || !(checker === ownChecker || CHECKERS.includes(checker))) return [];
    const { events: _, ...failure } = witness;
    return [{ checker, ...failure }];
  });
}
