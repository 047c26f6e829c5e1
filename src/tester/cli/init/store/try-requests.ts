/** Tries a guess of the two requests as the baseline would, on a cluster that is started for it. */

import { assert } from '../../../../base/lib/assert.ts';
import { runScript, type Script, sleep } from '../../../../base/lib/script.ts';
import { key as toKey } from '../../../../base/model/ids.ts';
import type { Operation } from '../../../../base/model/operation.ts';
import { isUserError } from '../../../../runner/open/internal-error.ts';
import { closeSimulation } from '../../../../runner/run/simulation.ts';
import { dropSnapshots } from '../../../../runner/run/snapshots.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { TracerError } from '../../../../systems/sandbox/tracer-error.ts';
import { loadServicesSystem } from '../../../load.ts';
import type { LearnedResponses } from '../../../plan/baseline.ts';
import { readScenarioFile } from '../../../scenario/read.ts';
import { DrivenCluster } from '../../../services/baseline/driven-cluster.ts';
import { ResponseProbe } from '../../../services/baseline/probe-responses.ts';
import { WorkloadRequests } from '../../../services/hosting/workload-requests.ts';
import { bundleServices } from '../../../services/load/load.ts';
import { getKind } from '../../../services/responses/response-kind.ts';
import { addMissing } from '../scenario-text.ts';
import { describeDeath } from './describe-death.ts';
import { ROUNDS } from './format-store.ts';
import { ELECTION_MS } from './simulated-cluster.ts';

export type Trial =
  | {
      readonly kind: 'works';
      readonly writesOnce: boolean;
      readonly learned: LearnedResponses;
      readonly areIsolated: boolean;
    }
  /** `isAccepted`: the store seems to understand the write. */
  | {
      readonly kind: 'fails';
      readonly reason: string;
      readonly isAccepted: boolean;
      readonly blamed?: 'put' | 'read' | 'time';
      readonly death?: string | undefined;
    };

/** Any other status of gRPC comes from the method's own handler. */
const UNSERVED: readonly unknown[] = [undefined, 'UNIMPLEMENTED', 'UNKNOWN', 'INTERNAL'];
const APPLY_MS = 500;
const DELETE_MS = 2000;
const POLL_MS = 10;
const TIMEOUT_MS = 10_000;

/** Most guesses are wrong, so they get less time than a baseline. */
class GuessedCluster extends DrivenCluster {
  override get maxWaitTicks(): number {
    return ELECTION_MS;
  }
}

/**
 * @param text the services, and the guess as their workload
 * @param deadline in the time of `performance.now`
 */
export function tryRequests(file: string, text: string, deadline: number): Trial {
  return runTrial(file, text, deadline, probe);
}

/** @param learned from the trial of the other requests */
export function tryDelete(file: string, text: string, deadline: number, learned?: LearnedResponses): boolean {
  const trial = runTrial(file, text, deadline, function* (cluster, queue) {
    if (learned !== undefined) queue.learned = learned;
    let isGone: boolean | undefined;
    yield* cluster.retry(function* () {
      isGone = yield* deletesValue(cluster, queue);
      return isGone !== undefined;
    });
    return { isGone };
  });
  return 'isGone' in trial && trial.isGone === true && trial.death === undefined;
}

type Probe<Result> = (cluster: DrivenCluster, queue: WorkloadRequests) => Script<Result>;

function runTrial<Result extends object>(
  file: string,
  text: string,
  deadline: number,
  run: Probe<Result>,
): (Result | Trial) & { readonly death?: string | undefined } {
  let cluster: DrivenCluster | undefined;
  try {
    // Loading it as a testcase would measure the whole baseline.
    const { build, services = [] } = readScenarioFile(addMissing(text, ROUNDS), file);
    const system = loadServicesSystem(bundleServices(file, services));
    cluster = new GuessedCluster({ ...build(1), system });
    cluster.plan.timeoutTicks = TIMEOUT_MS;
    const events: RareEvent[] = [];
    cluster.recorder.listen((event) => void events.push(event));
    const trial = cluster.play(probeUntil(cluster, deadline, run));
    return { ...trial, death: describeDeath(cluster.scenario, events) };
  } catch (error) {
    if (!isUserError(error) || error instanceof TracerError) throw error;
    return { kind: 'fails', reason: error.message, isAccepted: false };
  } finally {
    if (cluster !== undefined) {
      closeSimulation(cluster.simulation);
      dropSnapshots(cluster.scenario);
    }
  }
}

function* probeUntil<Result>(
  cluster: DrivenCluster,
  deadline: number,
  run: Probe<Result>,
): Script<Result | Trial> {
  let trial: Result | undefined;
  function* keepTrial(): Script<void> {
    const { queue } = cluster;
    assert(queue instanceof WorkloadRequests, 'services have a workload');
    trial = yield* run(cluster, queue);
  }
  yield* cluster.start();
  const startTick = cluster.now;
  runScript(keepTrial());
  while (trial === undefined && performance.now() < deadline) yield* sleep(cluster.queue, POLL_MS);
  const reason = `the time limit has ended the trial after ${cluster.now - startTick} ms of simulated time`;
  return trial ?? { kind: 'fails', reason, blamed: 'time', isAccepted: false };
}

function* probe(cluster: DrivenCluster, queue: WorkloadRequests): Script<Trial> {
  const result = yield* new ResponseProbe(cluster).run();
  if ('obstacle' in result) {
    const { problem, evidence, field } = result.obstacle;
    return {
      kind: 'fails',
      reason: [problem, ...evidence.slice(0, 2)].join('; '),
      blamed: field.includes('read') ? 'read' : 'put',
      isAccepted: field.includes('read') || (field.includes('grpc') && (yield* servesMethod(cluster, queue))),
    };
  }
  queue.learned = result.responses;
  return {
    kind: 'works',
    writesOnce: yield* refusesSecondWrite(cluster, queue),
    learned: result.responses,
    areIsolated: yield* keepOwnValues(cluster, queue),
  };
}

/**
 * One host is enough. A delete that does not reach the others is a bug, which the test must be able to find.
 * Returns undefined if no host stores a value yet.
 */
function* deletesValue({ targets }: DrivenCluster, queue: WorkloadRequests): Script<boolean | undefined> {
  const [key, value] = [toKey('orrerygone'), 'orreryfirst'];
  function* listObeyingHosts(operation: Operation): Script<readonly number[]> {
    for (const host of targets) yield* queue.probe(host, operation);
    yield* sleep(queue, DELETE_MS);
    const hosts: number[] = [];
    for (const host of targets) {
      const { response } = yield* queue.probe(host, { kind: 'read', key });
      if (response?.body.includes(value) === (operation.kind === 'put')) hosts.push(host);
    }
    return hosts;
  }
  const storing = yield* listObeyingHosts({ kind: 'put', key, value });
  if (storing.length === 0) return undefined;
  return (yield* listObeyingHosts({ kind: 'delete', key })).some((host) => storing.includes(host));
}

/** Whether each host has only the key that was written there, as nodes do that have not found each other. */
function* keepOwnValues({ targets }: DrivenCluster, queue: WorkloadRequests): Script<boolean> {
  const [keys, value] = [targets.map((host) => [host, toKey(`orrery${host}own`)] as const), 'orreryfirst'];
  for (const [host, key] of keys) yield* queue.probe(host, { kind: 'put', key, value });
  for (const waitMs of [APPLY_MS, TIMEOUT_MS]) {
    yield* sleep(queue, waitMs);
    for (const [writer, key] of keys)
      for (const host of targets) {
        const body = (yield* queue.probe(host, { kind: 'read', key })).response?.body ?? '';
        if (body.includes(value) !== (host === writer)) return false;
      }
  }
  return targets.length > 1;
}

/** Even a refusal shows that the port and the method of gRPC are right. */
function* servesMethod({ targets }: DrivenCluster, queue: WorkloadRequests): Script<boolean> {
  for (const host of targets) {
    const { response } = yield* queue.probe(host, { kind: 'put', key: toKey('orrery'), value: 'orrery' });
    if (!UNSERVED.includes(response?.code)) return true;
  }
  return false;
}

/** A store that acknowledges the second write and drops it has a bug, which the test must be able to find. */
function* refusesSecondWrite({ targets }: DrivenCluster, queue: WorkloadRequests): Script<boolean> {
  const key = toKey('orrerytwice');
  function* write(
    host: number,
    value: string,
  ): Script<{ readonly kind: string | undefined; readonly isStored: boolean }> {
    const operation = { kind: 'put', key, value } as const;
    const { response } = yield* queue.probe(host, operation);
    yield* sleep(queue, APPLY_MS);
    const read = yield* queue.probe(host, { kind: 'read', key });
    return {
      kind: response && getKind(response, operation),
      isStored: read.response?.body.includes(value) === true,
    };
  }
  for (const host of targets) {
    const first = yield* write(host, 'orreryfirst');
    if (!first.isStored) continue;
    const second = yield* write(host, 'orrerysecond');
    return !second.isStored && second.kind !== undefined && second.kind !== first.kind;
  }
  return false;
}
