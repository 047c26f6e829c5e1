/** Kills a process between the writes of a request, and retries requests whose responses were lost. */
import type { Table } from '../../base/model/stored-data.ts';
import { isRefused, matchData } from '../../check/races/compare.ts';
import { listDifferences, listMixture } from '../../check/races/differences.ts';
import type { DataRules } from '../../check/races/normalize.ts';
import { nameServiceHosts } from '../../sim/scenario/services.ts';
import type { Exchange } from '../../sim/traffic/exchange.ts';
import { isAcceptedChange, listCommittedWrites } from '../traffic/effects.ts';
import { adviseOnCut, labelStatements, listUnsent, pickStatements, recordTrial } from './describe.ts';
import { type Experiment, LONG_QUIET_MS, listTables } from './experiment.ts';
import type { CutPlan, PlanResult, RecordedFinding } from './finding.ts';
import { type FlowRequest, hasIdempotencyKey } from './flow.ts';
import { isWrite, type Trial } from './trial.ts';

/** Returns the statements that make a change visible: writes outside of a transaction, commits, and calls. */
function listCommitPoints(statements: readonly Exchange[]): readonly Exchange[] {
  const commits = new Set(listCommittedWrites(statements).map(({ commit }) => commit));
  return statements.filter((statement) => commits.has(statement) || isAcceptedChange(statement));
}

/** Sends a request, and kills the process that has sent a statement before it reads the reply. */
function playCut(trial: Trial, request: FlowRequest, point: number) {
  const sent = trial.send(request);
  const { client: host } = trial.reach(point, 'result').connection;
  trial.session.control('kill', host);
  trial.settle();
  return { host, sent };
}

export function tryCuts(experiment: Experiment, rules: DataRules, plan: CutPlan): PlanResult {
  const request = experiment.getRequest(plan.held);
  const { statements, awaited } = experiment.runSerial({ index: plan.held }, [[request]]);
  const commits = listCommitPoints(statements);
  // A response promises what it has waited for, and the work that it has queued. The rest may be lost by design.
  const hasWorker = experiment.hasPollers || statements.some(({ expects }) => expects === 'event');
  const promised = commits.filter((commit) => hasWorker || awaited.has(commit));
  // Between the writes of a worker, the repair is up to its queue, which may take minutes.
  const cuts = promised
    .slice(0, -1)
    .flatMap((commit) => (awaited.has(commit) ? [statements.indexOf(commit)] : []));
  const hasKey = hasIdempotencyKey(request);
  const hasSqlite = experiment.stores.some(({ kind }) => kind === 'sqlite');
  return {
    // A request with one commit is known to be atomic.
    isTried: hasKey || commits.length > 0,
    findings: [
      ...(hasKey ? tryLostResponse(experiment, rules, plan) : []),
      ...cuts.flatMap((point) => tryCut(experiment, rules, plan, point)),
    ],
    notes: [
      ...(cuts.length < commits.length - 1
        ? [`cutting off the writes of ${request.route} that its response does not wait for`]
        : []),
      ...(hasSqlite ? ['holding or cutting off a request between its statements to SQLite'] : []),
    ],
  };
}

function tryCut(
  experiment: Experiment,
  rules: DataRules,
  plan: CutPlan,
  point: number,
): readonly RecordedFinding[] {
  const request = experiment.getRequest(plan.held);
  const start = { index: plan.held };
  const normalizer = experiment.createNormalizer(rules, start, [request]);
  const alone = experiment.runSerial(start, [[request]]);
  const before = normalizer.normalize(experiment.runSerial(start, []).tables);
  const after = normalizer.normalize(alone.tables);
  const cut = experiment.try(start, (trial) => {
    const read = (): readonly Table[] => normalizer.normalize(trial.readData());
    const { host, sent } = playCut(trial, request, point);
    // A start costs much, so the process stays down unless the data is half written.
    if (matchData(read(), [before, after]) !== 'different') return undefined;
    const statements = pickStatements(labelStatements(trial));
    const record = recordTrial(trial);
    trial.session.control('restart', host);
    trial.settle(LONG_QUIET_MS);
    const tables = read();
    const isDown = trial.session.world.host(host).node?.hasEnded === true;
    // Nobody retries a request that has succeeded.
    const retryStatus = isRefused(sent.status) ? (trial.call(request) ?? 'no response') : undefined;
    trial.settle(LONG_QUIET_MS);
    return { host, statements, record, tables, retryStatus, isDown, status: sent.status, retried: read() };
  });
  if (cut === undefined) return [];
  // A start may write too, as when a worker registers.
  const late = experiment.try(start, (trial) => {
    trial.call(request);
    trial.session.control('restart', cut.host);
    trial.settle(LONG_QUIET_MS);
    return normalizer.normalize(trial.readData());
  });
  if (matchData(cut.tables, [before, after, late]) !== 'different') return [];
  const isRepaired = matchData(cut.retried, [after, late]) !== 'different';
  const differences = listMixture(cut.tables, [before, after]);
  const writes = alone.statements.filter(isWrite);
  const [table = ''] = listTables(writes.flatMap((write) => write.writes));
  const hostName = nameServiceHosts(experiment.scenario.hosts)[cut.host - 1];
  const retry =
    cut.retryStatus === undefined
      ? ''
      : `; a retry gets ${cut.retryStatus} and ${isRepaired ? 'repairs it' : 'does not repair it'}`;
  const advice = adviseOnCut(writes);
  return [
    {
      key: `crash ${request.route} ${table}`.trim(),
      kind: 'crash',
      isMild: isRepaired,
      title: `${request.summary}, with ${hostName} killed between its writes`,
      effect: `it has happened in part${cut.isDown ? `, and ${hostName} does not start again` : retry}`,
      routes: [request.route],
      statements: [
        ...cut.statements,
        { by: '', text: `${hostName} is killed`, result: '' },
        ...listUnsent(alone.statements.slice(point + 1)),
      ],
      outcomes: [
        { label: 'cut off', statuses: [cut.status ?? null] },
        { label: 'not at all', statuses: [] },
        { label: 'wholly', statuses: alone.statuses.map((status) => status ?? null) },
      ],
      differences,
      ...(advice !== undefined && { advice }),
      trial: { ...plan, point },
      record: cut.record,
    },
  ];
}

/** The application cannot tell a lost response from one that has arrived, so this just sends the request twice. */
function tryLostResponse(
  experiment: Experiment,
  rules: DataRules,
  plan: CutPlan,
): readonly RecordedFinding[] {
  const request = experiment.getRequest(plan.held);
  const start = { index: plan.held, isPatient: true };
  const normalizer = experiment.createNormalizer(rules, start, [request]);
  const once = experiment.runSerial(start, [[request]]);
  const right = normalizer.normalize(once.tables);
  const twice = experiment.try(start, (trial) => {
    const statuses = [trial.call(request) ?? null, trial.call(request) ?? null];
    trial.settle(LONG_QUIET_MS);
    return { statuses, trial, tables: normalizer.normalize(trial.readData()) };
  });
  if (matchData(twice.tables, [right]) !== 'different') return [];
  const differences = listDifferences(twice.tables, [right]);
  return [
    {
      key: `retry ${request.route} ${differences[0]?.table ?? ''}`.trim(),
      kind: 'retry',
      isMild: false,
      title: `${request.summary}, sent again with its Idempotency-Key`,
      effect: 'it takes effect twice',
      routes: [request.route],
      statements: pickStatements(labelStatements(twice.trial)),
      outcomes: [
        { label: 'retried', statuses: twice.statuses },
        { label: 'once', statuses: once.statuses.map((status) => status ?? null) },
      ],
      differences,
      advice: 'Store the key under a unique constraint, in the transaction that has the effect.',
      trial: { ...plan, point: undefined },
      record: recordTrial(twice.trial),
    },
  ];
}
