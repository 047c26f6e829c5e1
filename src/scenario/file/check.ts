import { expandActs, findLastActTick } from '../expand/acts.ts';
import type { ExpansionContext, UnnumberedAct } from '../expand/expansion.ts';
import { firstActNumber, NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import type { Schedule } from '../expand/schedule.ts';
import { planSchedule } from '../expand/schedule.ts';
import { planWorkload } from '../expand/workload.ts';
import { isEndAct } from '../faults/end-acts.ts';
import type { Fault } from '../faults/forms.ts';
import { expandFault, FAULT_FORMS } from '../faults/forms.ts';
import { checkProtocol } from './check-protocol.ts';
import { DEFAULT_QUORUM, DEFAULT_REPLICAS } from './cluster-fields.ts';
import type { SchemaDiagnostic } from './diagnostics.ts';
import type { Path, PositionTree } from './positions.ts';
import { findPlace } from './positions.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import type { ReportError } from './with-check.ts';

/**
 * Cross-field validation of a scenario file, run after each field has passed its own schema. Finds
 * conflicting settings, faults outside the run, duplicate IDs and the like, and returns all errors with their
 * source positions.
 */
export function checkFile(file: ScenarioFile, positions: PositionTree): readonly SchemaDiagnostic[] {
  const diagnostics: SchemaDiagnostic[] = [];
  const reportError: ReportError = (path, problem, allowed) => {
    diagnostics.push({ path, place: findPlace(positions, path, 'value'), problem, allowed });
  };
  checkCluster(file, reportError);
  checkLevels(file, reportError);
  checkOperationMix(file, reportError);
  checkProtocol(file, reportError);
  const context: ExpansionContext = { seed: file.seed, nodes: getMinNodes(file) };
  const schedule = planSchedule(file, findLastActTick(file, context));
  checkSchedule(file, schedule, reportError);
  checkUniqueIds(file, context, schedule, reportError);
  const entryByNumber = new Map<number, number>();
  file.faults.forEach((fault, index) => {
    const path = ['faults', index] as const;
    const number = firstActNumber(fault, index);
    const acts = expandFault(fault, number, context);
    const earlierEntry = entryByNumber.get(number);
    if (earlierEntry !== undefined)
      reportError(
        [...path, 'number'],
        `number ${number} is that of fault ${earlierEntry + 1}`,
        'each number once',
      );
    entryByNumber.set(number, index);
    if (acts.length > NUMBERS_PER_ENTRY)
      reportError(path, `${acts.length} acts in one fault`, `at most ${NUMBERS_PER_ENTRY}`);
    checkFaultTimes(fault, path, { heal: schedule.heal?.at, endTick: schedule.endTick, acts }, reportError);
    const { check } = FAULT_FORMS[fault.what] ?? {};
    check?.(
      { ...fault },
      (pathInFault, problem, allowed) => reportError([...path, ...pathInFault], problem, allowed),
      context,
    );
  });
  return diagnostics;
}

/** Checks that no setting is given twice, that the quorum fits, and that late joins leave an introducer running. */
function checkCluster(file: ScenarioFile, reportError: ReportError): void {
  const { cluster, settings, faults } = file;
  const reportDuplicate = (path: Path, name: string) =>
    reportError(path, `${name} is given twice`, 'once, in cluster or in settings');
  if (cluster.replicas !== undefined && settings.replicas !== undefined)
    reportDuplicate(['settings', 'replicas'], 'replicas');
  if (cluster.tokens !== undefined && settings.tokensPerNode !== undefined)
    reportDuplicate(['settings', 'tokensPerNode'], 'tokensPerNode');
  checkQuorum(file, reportError);
  const joiningHosts = new Set<number>();
  faults.forEach((fault, index) => {
    if (fault.what !== 'join') return;
    const path = ['faults', index, 'join'];
    if (joiningHosts.has(fault.join)) reportError(path, `n${fault.join} joins twice`, 'each host once');
    joiningHosts.add(fault.join);
    if (cluster.introducers.every((host) => joiningHosts.has(host))) {
      reportError(path, 'no introducer starts at the beginning', 'a host that is not the only introducer');
    }
  });
}

/** Checks that the consistency level is set only once. The `classic` profile supports only `quorum`. */
function checkLevels({ profile, cluster, settings, workload }: ScenarioFile, reportError: ReportError): void {
  if (cluster.consistency !== undefined && settings.level !== undefined)
    reportError(['settings', 'level'], 'the level is given twice', 'once, in cluster or in settings');
  const level = workload?.level ?? settings.level ?? cluster.consistency ?? 'quorum';
  if (profile === 'classic' && level !== 'quorum')
    reportError(['profile'], `level ${level} in profile classic`, 'drill, or level quorum');
}

const KEY_CHANGING_VERBS = ['create', 'update', 'delete'] as const;

/** Rejects a mix of compare-and-set with create, update or delete, because no checker can judge such a history. */
function checkOperationMix(
  { swarm, fieldsInFile, workload, faults }: ScenarioFile,
  reportError: ReportError,
): void {
  const verbs = faults.flatMap((fault, index) => {
    if (fault.what !== 'operation') return [];
    const { operation } = fault;
    const verb = (['cas', ...KEY_CHANGING_VERBS] as const).find((name) => operation[name] !== undefined);
    return verb === undefined ? [] : [{ index, verb }];
  });
  const hasRandomWorkload = swarm !== undefined && !fieldsInFile.includes('workload');
  const changesKeys =
    hasRandomWorkload ||
    workload?.kind === 'crud' ||
    workload?.kind === 'churn' ||
    verbs.some(({ verb }) => verb !== 'cas');
  const usesCas = workload?.kind === 'cas' || workload?.kind === 'counters';
  for (const { index, verb } of verbs)
    if (verb === 'cas' ? changesKeys : usesCas)
      reportError(
        ['faults', index, 'operation', verb],
        'cas beside create, update or delete, of which no checker can judge both',
        'read, put and cas; from and value may be null',
      );
}

/** Checks that the quorum does not exceed the replica count. A quorum derived from `cluster.replicas` never does. */
function checkQuorum(
  { cluster, settings, swarm, fieldsInFile }: ScenarioFile,
  reportError: ReportError,
): void {
  if (settings.quorum === undefined && settings.replicas === undefined) return;
  const defaultReplicas =
    swarm === undefined || fieldsInFile.includes('cluster')
      ? DEFAULT_REPLICAS
      : Math.min(swarm.replicas.min, swarm.nodes.min);
  const replicas = settings.replicas ?? cluster.replicas ?? defaultReplicas;
  const quorum = settings.quorum ?? DEFAULT_QUORUM;
  if (quorum <= replicas) return;
  const problem = `a quorum of ${quorum} among ${replicas} replicas`;
  if (settings.quorum !== undefined)
    return reportError(['settings', 'quorum'], problem, `at most ${replicas}`);
  const allowed = `at least ${quorum}, or a quorum beside it, of at most ${replicas}`;
  reportError(['settings', 'replicas'], problem, allowed);
}

/** Checks that the run lasts long enough to converge after healing, and for the clients to start. */
function checkSchedule(file: ScenarioFile, { heal, endTick }: Schedule, reportError: ReportError): void {
  if (file.converge !== undefined && heal === undefined)
    reportError(['converge'], 'converge without heal', 'converge together with heal');
  if (heal !== undefined && endTick < heal.at + heal.convergeTicks) {
    const minEndTick = heal.at + heal.convergeTicks;
    reportError(
      [file.end === undefined ? 'heal' : 'end'],
      `the end, ${endTick}, is before heal + converge`,
      `at least ${minEndTick}`,
    );
  }
  const start = planWorkload(file)?.startTick ?? 0;
  if (start >= endTick)
    reportError(
      ['workload', 'start'],
      `clients start at ${start}, after the end`,
      `a tick before the end, ${endTick}`,
    );
}

/** Checks that an entry finishes before the run ends and, unless it is harmless, by the time of `heal`. */
function checkFaultTimes(
  fault: Fault,
  path: Path,
  times: {
    readonly heal: number | undefined;
    readonly endTick: number;
    readonly acts: readonly UnnumberedAct[];
  },
  reportError: ReportError,
): void {
  const { heal, endTick, acts } = times;
  const lastTick = acts.reduce((latest, { at }) => Math.max(latest, at), fault.at);
  const lastTickPath = 'until' in fault && fault.until === lastTick ? [...path, 'until'] : [...path, 'at'];
  if (lastTick >= endTick)
    return reportError(
      lastTickPath,
      `an act at ${lastTick}, after the end`,
      `ticks before the end, ${endTick}`,
    );
  if (heal === undefined || FAULT_FORMS[fault.what]?.isHarmless) return;
  if (fault.at > heal || (fault.at === heal && !acts.every(isEndAct)))
    reportError([...path, 'at'], `a fault begins at ${fault.at}, after heal`, `ticks before heal, ${heal}`);
  else if (lastTick > heal)
    reportError(lastTickPath, `a fault ends at ${lastTick}, after heal`, `ticks up to heal, ${heal}`);
}

/** Returns the number of hosts that the file can rely on. If a swarm draws the cluster, that is its minimum size. */
function getMinNodes(file: ScenarioFile): number {
  return file.swarm === undefined || file.services !== undefined || file.fieldsInFile.includes('cluster')
    ? file.cluster.nodes
    : file.swarm.nodes.min;
}

/**
 * Checks that overlapping network faults have distinct IDs, and that requests have distinct numbers.
 * Otherwise removing one fault would remove both, and one reply would count for two requests.
 */
function checkUniqueIds(
  file: ScenarioFile,
  context: ExpansionContext,
  schedule: Schedule,
  reportError: ReportError,
): void {
  const entryByActNumber = new Map<number, number>();
  file.faults.forEach((fault, index) => {
    const first = firstActNumber(fault, index);
    const { length } = expandFault(fault, first, context);
    for (let number = first; number < first + length; number += 1) entryByActNumber.set(number, index);
  });
  const activeFaults = new Set<number>();
  const requestNumbers = new Set<number>();
  for (const act of expandActs(file, context, schedule)) {
    if (act.kind === 'request') {
      const entryIndex = entryByActNumber.get(act.number);
      if (requestNumbers.has(act.request) && entryIndex !== undefined) {
        const path = ['faults', entryIndex, 'operation', 'request'];
        return reportError(path, `request ${act.request} is already used`, 'a number of its own');
      }
      requestNumbers.add(act.request);
    } else if (act.kind === 'heal') activeFaults.clear();
    else if (act.kind === 'remove-fault') activeFaults.delete(act.fault);
    else if (act.kind === 'install-fault' || act.kind === 'isolate') {
      const entryIndex = entryByActNumber.get(act.number);
      if (activeFaults.has(act.fault) && entryIndex !== undefined) {
        const path = ['faults', entryIndex, 'fault'];
        return reportError(path, `fault ${act.fault} is already active at ${act.at}`, 'a name of its own');
      }
      activeFaults.add(act.fault);
    }
  }
}
