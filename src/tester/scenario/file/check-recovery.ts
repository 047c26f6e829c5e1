/** Checks across the fields that concern rounds, baselines and the workloads of adapters. */

import { LIMITS } from '../../../base/lib/limits.ts';
import { joinWithAnd } from '../../../base/lib/words.ts';
import type { ReportError } from '../../../scenario/fields/with-check.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { SwarmRanges } from '../../../scenario/file/swarm-fields.ts';
import { findAtomicWorkload, isAtomicKind, listWrites } from '../../../sim/workloads/workload-plan.ts';
import { describeCluster, listRoundKinds } from '../../nemesis/plan/cluster.ts';
import { listApis } from '../../plan/store-api.ts';
import { testsCluster } from '../expand/baseline.ts';
import { planStartup } from '../expand/services.ts';
import { checkActions } from './check-actions.ts';

const GIB = 1 << 30;

export function checkRecovery(file: ScenarioFile, reportError: ReportError): void {
  const { swarm, workload, services } = file;
  checkActions(file, reportError);
  checkData(file, reportError);
  if (swarm?.rounds !== undefined) checkRounds(file, swarm, reportError);
  else if (swarm?.failover !== undefined)
    reportError(['swarm', 'failover'], 'failover applies only to rounds', 'failover together with rounds');

  if (file.baseline && !testsCluster(file))
    reportError(
      ['baseline'],
      'only the test of a cluster has a baseline',
      'services, with rounds or recovery',
    );
  if (file.responses && (services === undefined || workload === undefined || workload.adapter !== undefined))
    reportError(
      ['responses'],
      'this scenario reads no responses',
      'services, and a workload without an adapter',
    );
  const isLearned = testsCluster(file) && file.baseline !== false;
  const [api] = listApis(workload ?? {});
  if (api !== undefined && api.read.value === undefined && !isLearned)
    reportError(
      ['workload', api.field, 'read'],
      'without a baseline, the place of the value is not learned',
      "value: a path into the JSON body, such as data.value, or '{value}' for the whole body",
    );

  if (api?.cas !== undefined && api.cas.ok === undefined && !isLearned)
    reportError(
      ['workload', api.field, 'cas'],
      'without a baseline, its success is not learned',
      'ok: { body: … }',
    );

  const atomic = findAtomicWorkload(workload?.kind);
  if (workload && atomic && (services !== undefined || !atomic.runsOnStore) && workload.adapter === undefined)
    reportError(
      ['workload', 'kind'],
      `the workload ${workload.kind} needs an adapter`,
      'services, and adapter: FILE',
    );
}

function checkRounds(file: ScenarioFile, swarm: SwarmRanges, reportError: ReportError): void {
  for (const field of ['heal', 'end', 'maelstrom'] as const)
    if (file[field] !== undefined)
      reportError([field], `${field} and rounds exclude each other`, `rounds without ${field}`);
  if (file.timeFrom === 'start')
    reportError(['timeFrom'], 'rounds begin when all services are ready', 'timeFrom: ready');
  if (file.fieldsInFile.includes('swarm.most'))
    reportError(['swarm', 'most'], 'most does not apply to rounds', 'more or fewer rounds');
  if (file.services !== undefined && file.workload === undefined)
    return reportError(
      ['swarm', 'rounds'],
      'rounds need a workload',
      'workload: { adapter: FILE }, or {} for HTTP',
    );
  if (swarm.faults.includes('join'))
    return reportError(['swarm', 'faults'], 'a round cannot make a host join', 'a join in the list faults');

  const cluster = describeCluster(file, swarm);
  if (cluster.groups.length === 0)
    return reportError(
      ['swarm'],
      'rounds have no host to hit',
      'a service that is not spared; with majority: true, at least three hosts',
    );
  const kinds = listRoundKinds(file, swarm, cluster);
  const idleKinds = swarm.faults.filter((kind) => !kinds.includes(kind));
  if (
    file.fieldsInFile.includes('swarm.faults') &&
    (idleKinds.length > 0 || kinds.length + cluster.actions.length === 0)
  )
    reportError(
      ['swarm', 'faults'],
      `${joinWithAnd(idleKinds) || 'an empty list'} cannot affect these hosts`,
      'other kinds, such as crash and pause',
    );
}

function checkData(file: ScenarioFile, reportError: ReportError): void {
  const { workload, services } = file;
  if (workload === undefined || services === undefined) return;
  const reject = (field: string, problem: string, allowed: string): void =>
    reportError(['workload', field], problem, allowed);
  for (const field of ['deletes', 'valueSize', 'preload', 'watch'] as const) {
    if (workload[field] && !listWrites(workload.kind).includes('put'))
      reject(field, `${field} does not apply to the workload ${workload.kind}`, 'the kind registers or cas');
    if (workload[field] && field !== 'valueSize' && !testsCluster(file))
      reject(field, `only the test of a cluster has ${field}`, `${field} with rounds or recovery`);
  }
  const [api] = listApis(workload);
  if (workload.deletes && api && !api.delete)
    reject('deletes', 'no request deletes a key', `${api.field} with delete`);
  if (workload.connections && (workload.adapter ?? workload.command))
    reject(
      'connections',
      "the store's own client makes the connections",
      'connections with http, tcp or grpc',
    );
  if (workload.sample && !testsCluster(file))
    reject('sample', 'only the test of a cluster has sample', 'sample with rounds or recovery');
  if (workload.sample && isAtomicKind(workload.kind))
    reject('sample', `sample does not apply to the workload ${workload.kind}`, 'a workload on single keys');
  if (workload.watch && workload.adapter === undefined)
    reject('watch', 'watches need an adapter', 'an adapter with the function watch');
  if (workload.preload && planStartup(file)?.timeFrom !== 'ready')
    reject(
      'preload',
      'preload needs timeFrom: ready, since its keys are written before the time starts',
      'timeFrom: ready at the top level of the scenario',
    );
  const { valueSize = 0, preload = 0, clients, batch = 1 } = workload;
  for (const [name, count] of [
    ['preload', preload],
    ['clients times batch', clients * batch],
  ] as const)
    if (count * valueSize > LIMITS.workloadData)
      reject(
        'valueSize',
        `${name} times valueSize is ${Math.ceil((count * valueSize) / GIB)} GiB`,
        `at most ${LIMITS.workloadData / GIB} GiB`,
      );
}
