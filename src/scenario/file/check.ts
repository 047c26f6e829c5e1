import { expandActs, findLastActTick } from '../expand/acts.ts';
import type { ExpansionContext, UnnumberedAct } from '../expand/expansion.ts';
import { getFirstActNumber, NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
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
  const context: ExpansionContext = { seed: file.seed, hostCount: getMinHostCount(file) };
  const schedule = planSchedule(file, findLastActTick(file, context));
  checkSchedule(file, schedule, reportError);
  checkUniqueIds(file, context, schedule, reportError);
  checkEntries(file, context, schedule, reportError);
  return diagnostics;
}

/** Checks each entry of `faults`: its act numbers, its times, and the constraints of its kind. */
function checkEntries(
  file: ScenarioFile,
  context: ExpansionContext,
  { heal, endTick }: Schedule,
  reportError: ReportError,
): void {
  const entryIndexByNumber = new Map<number, number>();
  file.faults.forEach((fault, index) => {
    const path = ['faults', index] as const;
    const reportInEntry: ReportError = (pathInEntry, problem, allowed) =>
      reportError([...path, ...pathInEntry], problem, allowed);
    const firstNumber = getFirstActNumber(fault, index);
    const acts = expandFault(fault, firstNumber, context);
    const earlierIndex = entryIndexByNumber.get(firstNumber);
    if (earlierIndex !== undefined)
      reportInEntry(
        ['number'],
        `number ${firstNumber} is that of fault ${earlierIndex + 1}`,
        'each number once',
      );
    entryIndexByNumber.set(firstNumber, index);
    if (acts.length > NUMBERS_PER_ENTRY)
      reportInEntry([], `${acts.length} acts in one fault`, `at most ${NUMBERS_PER_ENTRY}`);
    checkFaultTimes(fault, acts, { healTick: heal?.at, endTick }, reportInEntry);
    FAULT_FORMS[fault.entryKind]?.check?.({ ...fault }, reportInEntry, context);
  });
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
    if (fault.entryKind !== 'join') return;
    const path = ['faults', index, 'join'];
    if (joiningHosts.has(fault.join)) reportError(path, `n${fault.join} joins twice`, 'each host once');
    joiningHosts.add(fault.join);
    if (cluster.introducers.every((host) => joiningHosts.has(host))) {
      reportError(path, 'every introducer joins late', 'a host that is not the only introducer');
    }
  });
}

/** Checks that the consistency level is set only once. The `classic` profile supports only `quorum`. */
function checkLevels({ profile, cluster, settings, workload }: ScenarioFile, reportError: ReportError): void {
  if (cluster.consistency !== undefined && settings.level !== undefined)
    reportError(['settings', 'level'], 'the level is given twice', 'once, in cluster or in settings');
  const level = workload?.level ?? settings.level ?? cluster.consistency ?? 'quorum';
  if (profile === 'classic' && level !== 'quorum')
    reportError(['profile'], `profile classic does not support level ${level}`, 'drill, or level quorum');
}

const KEY_CHANGING_VERBS = ['create', 'update', 'delete'] as const;

/** Rejects a mix of compare-and-set with create, update or delete, because no checker can judge such a history. */
function checkOperationMix(
  { swarm, fieldsInFile, workload, faults }: ScenarioFile,
  reportError: ReportError,
): void {
  const verbs = faults.flatMap((fault, index) => {
    if (fault.entryKind !== 'operation') return [];
    const { operation } = fault;
    const verb = (['cas', ...KEY_CHANGING_VERBS] as const).find((name) => operation[name] !== undefined);
    return verb === undefined ? [] : [{ index, verb }];
  });
  // A swarm may draw a workload that creates and deletes keys.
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
        'cas mixed with create, update or delete, which no checker can judge',
        'read, put and cas; from and value may be null',
      );
}

/** Checks that the quorum does not exceed the replica count. A quorum derived from `cluster.replicas` never does. */
function checkQuorum(
  { cluster, settings, swarm, fieldsInFile }: ScenarioFile,
  reportError: ReportError,
): void {
  if (settings.quorum === undefined && settings.replicas === undefined) return;
  // If a swarm draws the cluster, assume the fewest replicas that it can draw.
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
  const allowed = `at least ${quorum}, or set quorum to at most ${replicas}`;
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

/** Checks that an entry finishes before the run ends and, if it breaks something, by the time of `heal`. */
function checkFaultTimes(
  fault: Fault,
  acts: readonly UnnumberedAct[],
  { healTick, endTick }: { readonly healTick: number | undefined; readonly endTick: number },
  reportError: ReportError,
): void {
  const lastTick = acts.reduce((latest, { at }) => Math.max(latest, at), fault.at);
  const lastTickPath = 'until' in fault && fault.until === lastTick ? ['until'] : ['at'];
  if (lastTick >= endTick)
    return reportError(
      lastTickPath,
      `the entry acts at ${lastTick}, when the run is over`,
      `ticks before the end, ${endTick}`,
    );
  if (healTick === undefined || FAULT_FORMS[fault.entryKind]?.isAllowedAfterHeal) return;
  // An entry that only ends faults, such as a restart, may share its tick with `heal`.
  if (fault.at > healTick || (fault.at === healTick && !acts.every(isEndAct)))
    reportError(['at'], `a fault begins at ${fault.at}, after heal`, `ticks before heal, ${healTick}`);
  else if (lastTick > healTick)
    reportError(lastTickPath, `a fault ends at ${lastTick}, after heal`, `ticks up to heal, ${healTick}`);
}

/** Returns the number of hosts that the file can rely on. If a swarm draws the cluster, that is its minimum size. */
function getMinHostCount(file: ScenarioFile): number {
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
  const entryIndexByActNumber = new Map<number, number>();
  file.faults.forEach((fault, index) => {
    const firstNumber = getFirstActNumber(fault, index);
    const { length } = expandFault(fault, firstNumber, context);
    for (let number = firstNumber; number < firstNumber + length; number += 1)
      entryIndexByActNumber.set(number, index);
  });
  const activeFaults = new Set<number>();
  const requestNumbers = new Set<number>();
  for (const act of expandActs(file, context, schedule)) {
    if (act.kind === 'request') {
      const entryIndex = entryIndexByActNumber.get(act.number);
      if (requestNumbers.has(act.request) && entryIndex !== undefined) {
        const path = ['faults', entryIndex, 'operation', 'request'];
        return reportError(path, `request ${act.request} is already used`, 'an unused number');
      }
      requestNumbers.add(act.request);
    } else if (act.kind === 'heal') activeFaults.clear();
    else if (act.kind === 'remove-fault') activeFaults.delete(act.fault);
    else if (act.kind === 'install-fault' || act.kind === 'isolate') {
      const entryIndex = entryIndexByActNumber.get(act.number);
      if (activeFaults.has(act.fault) && entryIndex !== undefined) {
        const path = ['faults', entryIndex, 'fault'];
        return reportError(
          path,
          `fault ${act.fault} is already active at ${act.at}`,
          'a number that no active fault has',
        );
      }
      activeFaults.add(act.fault);
    }
  }
}
