import { expandActs, findLastActTick } from '../expand/acts.ts';
import type { Expansion, UnnumberedAct } from '../expand/expansion.ts';
import { firstActNumber, NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import type { Schedule } from '../expand/schedule.ts';
import { planSchedule } from '../expand/schedule.ts';
import { planWorkload } from '../expand/workload.ts';
import { isEndAct } from '../faults/end-acts.ts';
import type { Fault } from '../faults/forms.ts';
import { expandFault, FAULT_FORMS } from '../faults/forms.ts';
import { checkProtocol } from './check-protocol.ts';
import { DEFAULT_QUORUM, DEFAULT_REPLICAS } from './cluster-fields.ts';
import type { Mistake } from './mistake.ts';
import type { Path, PositionTree } from './positions.ts';
import { findPlace } from './positions.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import type { ReportMistake } from './with-check.ts';

/** Checks the parts of a file against each other. */
export function checkFile(file: ScenarioFile, root: PositionTree): readonly Mistake[] {
  const mistakes: Mistake[] = [];
  const reportMistake: ReportMistake = (path, problem, allowed) => {
    mistakes.push({ path, place: findPlace(root, path, 'value'), problem, allowed });
  };
  checkCluster(file, reportMistake);
  checkLevels(file, reportMistake);
  checkVerbs(file, reportMistake);
  checkProtocol(file, reportMistake);
  const schedule = checkTimes(file, reportMistake);
  const { heal, endTick } = schedule;
  const expansion: Expansion = { seed: file.seed, nodes: getMinNodes(file) };
  checkFaultNames(file, expansion, schedule, reportMistake);
  const entryByNumber = new Map<number, number>();
  file.faults.forEach((fault, index) => {
    const path = ['faults', index] as const;
    const number = firstActNumber(fault, index);
    const acts = expandFault(fault, number, expansion);
    const earlierEntry = entryByNumber.get(number);
    if (earlierEntry !== undefined)
      reportMistake(
        [...path, 'number'],
        `number ${number} is that of fault ${earlierEntry + 1}`,
        'each number once',
      );
    entryByNumber.set(number, index);
    if (acts.length > NUMBERS_PER_ENTRY)
      reportMistake(path, `${acts.length} acts in one fault`, `at most ${NUMBERS_PER_ENTRY}`);
    checkFault(fault, path, { heal: heal?.at, endTick, acts }, reportMistake);
    const { check } = FAULT_FORMS[fault.what] ?? {};
    check?.(
      { ...fault },
      (pathInFault, problem, allowed) => reportMistake([...path, ...pathInFault], problem, allowed),
      expansion,
    );
  });
  return mistakes;
}

function checkCluster(file: ScenarioFile, reportMistake: ReportMistake): void {
  const { cluster, settings, faults } = file;
  const reportDuplicate = (path: Path, name: string) =>
    reportMistake(path, `${name} is given twice`, 'once, in cluster or in settings');
  if (cluster.replicas !== undefined && settings.replicas !== undefined)
    reportDuplicate(['settings', 'replicas'], 'replicas');
  if (cluster.tokens !== undefined && settings.tokensPerNode !== undefined)
    reportDuplicate(['settings', 'tokensPerNode'], 'tokensPerNode');
  checkQuorum(file, reportMistake);
  const joining = new Set<number>();
  faults.forEach((fault, index) => {
    if (fault.what !== 'join') return;
    const path = ['faults', index, 'join'];
    if (joining.has(fault.join)) reportMistake(path, `n${fault.join} joins twice`, 'each host once');
    joining.add(fault.join);
    if (cluster.introducers.every((host) => joining.has(host))) {
      reportMistake(path, 'no introducer starts at the beginning', 'a host that is not the only introducer');
    }
  });
}

/** The profile `classic` supports only level quorum. */
function checkLevels(
  { profile, cluster, settings, workload }: ScenarioFile,
  reportMistake: ReportMistake,
): void {
  if (cluster.consistency !== undefined && settings.level !== undefined)
    reportMistake(['settings', 'level'], 'the level is given twice', 'once, in cluster or in settings');
  const level = workload?.level ?? settings.level ?? cluster.consistency ?? 'quorum';
  if (profile === 'classic' && level !== 'quorum')
    reportMistake(['profile'], `level ${level} in profile classic`, 'drill, or level quorum');
}

const KEY_CHANGING_VERBS = ['create', 'update', 'delete'] as const;

/** A history contains either registers or keys that are created and deleted, not both. */
function checkVerbs(
  { swarm, fieldsInFile, workload, faults }: ScenarioFile,
  reportMistake: ReportMistake,
): void {
  const verbs = faults.flatMap((fault, index) => {
    if (fault.what !== 'operation') return [];
    const { operation } = fault;
    const verb = (['cas', ...KEY_CHANGING_VERBS] as const).find((name) => operation[name] !== undefined);
    return verb === undefined ? [] : [{ index, verb }];
  });
  const isDrawn = swarm !== undefined && !fieldsInFile.includes('workload');
  const changesKeys =
    isDrawn ||
    workload?.kind === 'crud' ||
    workload?.kind === 'churn' ||
    verbs.some(({ verb }) => verb !== 'cas');
  const usesCas = workload?.kind === 'cas' || workload?.kind === 'counters';
  for (const { index, verb } of verbs)
    if (verb === 'cas' ? changesKeys : usesCas)
      reportMistake(
        ['faults', index, 'operation', verb],
        'cas beside create, update or delete, of which no checker can judge both',
        'read, put and cas; from and value may be null',
      );
}

/** A quorum that is derived from the number of replicas is always a majority. */
function checkQuorum(
  { cluster, settings, swarm, fieldsInFile }: ScenarioFile,
  reportMistake: ReportMistake,
): void {
  if (settings.quorum === undefined && settings.replicas === undefined) return;
  const defaultReplicas =
    swarm === undefined || fieldsInFile.includes('cluster')
      ? DEFAULT_REPLICAS
      : Math.min(swarm.replicas.min, swarm.nodes.min);
  const replicas = settings.replicas ?? cluster.replicas ?? defaultReplicas;
  const quorum = settings.quorum ?? DEFAULT_QUORUM;
  if (quorum <= replicas) return;
  const [name, allowed] =
    settings.quorum === undefined
      ? ['replicas', `at least ${quorum}, or a quorum beside it, of at most ${replicas}`]
      : ['quorum', `at most ${replicas}`];
  reportMistake(['settings', name], `a quorum of ${quorum} among ${replicas} replicas`, allowed);
}

function checkTimes(file: ScenarioFile, reportMistake: ReportMistake) {
  const expansion: Expansion = { seed: file.seed, nodes: getMinNodes(file) };
  const schedule = planSchedule(file, findLastActTick(file, expansion));
  const { heal, endTick } = schedule;
  if (file.converge !== undefined && heal === undefined)
    reportMistake(['converge'], 'converge without heal', 'converge together with heal');
  if (heal !== undefined && endTick < heal.at + heal.convergeTicks) {
    const min = heal.at + heal.convergeTicks;
    reportMistake(
      [file.end === undefined ? 'heal' : 'end'],
      `the end, ${endTick}, is before heal + converge`,
      `at least ${min}`,
    );
  }
  const start = planWorkload(file)?.startTick ?? 0;
  if (start >= endTick)
    reportMistake(
      ['workload', 'start'],
      `clients start at ${start}, after the end`,
      `a tick before the end, ${endTick}`,
    );
  return schedule;
}

function checkFault(
  fault: Fault,
  path: Path,
  times: {
    readonly heal: number | undefined;
    readonly endTick: number;
    readonly acts: readonly UnnumberedAct[];
  },
  reportMistake: ReportMistake,
): void {
  const { heal, endTick, acts } = times;
  const lastTick = acts.reduce((latest, { at }) => Math.max(latest, at), fault.at);
  const lastTickPath = 'until' in fault && fault.until === lastTick ? [...path, 'until'] : [...path, 'at'];
  if (lastTick >= endTick)
    return reportMistake(
      lastTickPath,
      `an act at ${lastTick}, after the end`,
      `ticks before the end, ${endTick}`,
    );
  if (heal === undefined || FAULT_FORMS[fault.what]?.isHarmless) return;
  if (fault.at > heal || (fault.at === heal && !acts.every(isEndAct)))
    reportMistake([...path, 'at'], `a fault begins at ${fault.at}, after heal`, `ticks before heal, ${heal}`);
  else if (lastTick > heal)
    reportMistake(lastTickPath, `a fault ends at ${lastTick}, after heal`, `ticks up to heal, ${heal}`);
}

/** The smallest number of hosts that a swarm may choose. */
function getMinNodes(file: ScenarioFile): number {
  return file.swarm === undefined || file.services !== undefined || file.fieldsInFile.includes('cluster')
    ? file.cluster.nodes
    : file.swarm.nodes.min;
}

/**
 * Faults of links that are active at the same time must have different names, and operations different numbers:
 * else the end of one fault would end both, and the reply to one operation would count for both.
 */
function checkFaultNames(
  file: ScenarioFile,
  expansion: Expansion,
  schedule: Schedule,
  reportMistake: ReportMistake,
): void {
  const entryByActNumber = new Map<number, number>();
  file.faults.forEach((fault, index) => {
    const first = firstActNumber(fault, index);
    const { length } = expandFault(fault, first, expansion);
    for (let number = first; number < first + length; number += 1) entryByActNumber.set(number, index);
  });
  const activeFaults = new Set<number>();
  const requests = new Set<number>();
  for (const act of expandActs(file, expansion, schedule)) {
    if (act.kind === 'request') {
      const entry = entryByActNumber.get(act.number);
      if (requests.has(act.request) && entry !== undefined) {
        const path = ['faults', entry, 'operation', 'request'];
        return reportMistake(path, `request ${act.request} is already used`, 'a number of its own');
      }
      requests.add(act.request);
    } else if (act.kind === 'heal') activeFaults.clear();
    else if (act.kind === 'remove-fault') activeFaults.delete(act.fault);
    else if (act.kind === 'install-fault' || act.kind === 'isolate') {
      const entry = entryByActNumber.get(act.number);
      if (activeFaults.has(act.fault) && entry !== undefined) {
        const path = ['faults', entry, 'fault'];
        return reportMistake(path, `fault ${act.fault} is already active at ${act.at}`, 'a name of its own');
      }
      activeFaults.add(act.fault);
    }
  }
}
