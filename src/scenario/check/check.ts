/**
 * Checks across the fields of a scenario file, run after each field has passed its own schema. An "entry" is an
 * item of `faults`: a fault, a request or a join. It expands to "acts", scheduled steps whose IDs are called
 * numbers. A file with `swarm` gets the sections that it omits generated at random.
 */

import { QUORUM_SETTINGS } from '../../base/model/quorums.ts';
import type { Act } from '../../sim/acts/act.ts';
import { isFaultEnding } from '../../sim/acts/end-acts.ts';
import { listWrites } from '../../sim/workloads/workload-plan.ts';
import { type ExpandedEntry, expandActs, expandEntries } from '../expand/acts.ts';
import { planSchedule, type Schedule } from '../expand/schedule.ts';
import { planWorkload } from '../expand/workload.ts';
import { ENTRY_TYPES } from '../faults/entry-types.ts';
import { type ExpansionContext, NUMBERS_PER_ENTRY } from '../faults/expansion/expansion.ts';
import { findPlace, type PositionTree } from '../fields/positions.ts';
import type { ReportError } from '../fields/with-check.ts';
import { DEFAULT_QUORUM, DEFAULT_REPLICAS } from '../file/cluster-fields.ts';
import type { SchemaDiagnostic } from '../file/diagnostics.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import { checkFinalReads } from './check-final-reads.ts';
import { checkProtocol } from './check-protocol.ts';

/** Finds conflicting settings, faults outside the run, duplicate IDs and the like, with their positions. */
export function checkAcrossFields(file: ScenarioFile, positions: PositionTree): readonly SchemaDiagnostic[] {
  const diagnostics: SchemaDiagnostic[] = [];
  const reportError: ReportError = (path, problem, allowed) => {
    diagnostics.push({ path, place: findPlace(positions, path, 'value'), problem, allowed });
  };
  checkSettings(file, reportError);
  checkQuorum(file, reportError);
  checkJoins(file, reportError);
  checkOperationMix(file, reportError);
  checkProtocol(file, reportError);
  checkFinalReads(file, reportError);
  file.extension?.check(file, reportError);
  // Services declare their own hosts, even in a swarm.
  const minRandomHosts = getRandomRanges(file, 'cluster')?.nodes.min;
  const context: ExpansionContext = { seed: file.seed, hostCount: minRandomHosts ?? file.cluster.nodes };
  const schedule = planSchedule(file, context);
  const entries = expandEntries(file, context);
  checkSchedule(file, schedule, reportError);
  checkUniqueIds(entries, expandActs(file, context, schedule.heal), reportError);
  checkEntries(entries, context, schedule, reportError);
  return diagnostics;
}

/** Returns the swarm's ranges if it generates this section. Checks then assume the smallest values. */
function getRandomRanges(file: ScenarioFile, section: 'cluster' | 'workload'): ScenarioFile['swarm'] {
  return file.system !== undefined || file.fieldsInFile.includes(section) ? undefined : file.swarm;
}

/** Checks each entry's act numbers, its times, and the constraints of its type. */
function checkEntries(
  entries: readonly ExpandedEntry[],
  context: ExpansionContext,
  schedule: Schedule,
  reportError: ReportError,
): void {
  const entryIndexByNumber = new Map<number, number>();
  for (const [index, expanded] of entries.entries()) {
    const { entry, firstActNumber, acts } = expanded;
    const reportInEntry: ReportError = (path, problem, allowed) =>
      reportError(['faults', index, ...path], problem, allowed);
    const earlierIndex = entryIndexByNumber.get(firstActNumber);
    if (earlierIndex !== undefined) {
      const problem = `number ${firstActNumber} is already used by item ${earlierIndex + 1} of faults`;
      reportInEntry(['number'], problem, 'each number once');
    }
    entryIndexByNumber.set(firstActNumber, index);
    if (acts.length > NUMBERS_PER_ENTRY)
      reportInEntry([], `the fault expands to ${acts.length} steps`, `at most ${NUMBERS_PER_ENTRY}`);
    checkEntryTimes(expanded, schedule, reportInEntry);
    ENTRY_TYPES[entry.entryKind]?.check?.(entry, reportInEntry, context);
  }
}

/** The fields of `cluster` that are shorthands for settings. */
export const SHORTHANDS = [
  ['replicas', 'replicas'],
  ['tokens', 'tokensPerNode'],
  ['consistency', 'level'],
] as const;

/** The parser does not import the node's profiles, so that an edit of the node leaves the generated types alone. */
export function isRingAgreed({ profile, settings }: Pick<ScenarioFile, 'profile' | 'settings'>): boolean {
  return settings.agreedRing ?? profile !== 'classic';
}

/** Checks that no setting is given twice, and that the profile supports the consistency level. */
function checkSettings(
  { profile, cluster, settings, workload, faults, swarm }: ScenarioFile,
  reportError: ReportError,
): void {
  for (const [shorthand, setting] of SHORTHANDS)
    if (cluster[shorthand] !== undefined && settings[setting] !== undefined)
      reportError(['settings', setting], `${setting} is given twice`, 'once, in cluster or in settings');
  const copiesDisk = faults.some(
    (entry) => 'disk' in entry && typeof entry.disk === 'object' && 'copied' in entry.disk,
  );
  if (
    settings.runLikeServer &&
    (!isRingAgreed({ profile, settings }) || copiesDisk || swarm?.faults.includes('copied'))
  )
    reportError(
      ['settings', 'runLikeServer'],
      'runLikeServer needs agreedRing, and cannot run copied disks',
      'bootLikeServer',
    );
  const level = workload?.level ?? settings.level ?? cluster.consistency ?? 'quorum';
  if (profile === 'classic' && level !== 'quorum')
    reportError(
      ['profile'],
      `profile classic does not support level ${level}`,
      'profile drill, or level quorum',
    );
}

/** Checks that each host joins once, and that the joining hosts have an introducer to contact. */
function checkJoins({ cluster, faults }: ScenarioFile, reportError: ReportError): void {
  const joiningHosts = new Set<number>();
  for (const [index, entry] of faults.entries()) {
    if (entry.entryKind !== 'join') continue;
    const path = ['faults', index, 'join'];
    if (joiningHosts.has(entry.join)) reportError(path, `n${entry.join} joins twice`, 'each host once');
    joiningHosts.add(entry.join);
    if (cluster.introducers.every((host) => joiningHosts.has(host)))
      reportError(path, 'every introducer joins late', 'a host that is not the only introducer');
  }
}

/** Rejects a mix of compare-and-set with create, update or delete, because no checker can judge such a history. */
function checkOperationMix(file: ScenarioFile, reportError: ReportError): void {
  const writes = file.faults.flatMap((entry, index) => {
    if (entry.entryKind !== 'operation') return [];
    const verb = (['cas', 'create', 'update', 'delete'] as const).find((name) => name in entry.operation);
    return verb === undefined ? [] : [{ index, verb }];
  });
  const workloadWrites = listWrites(file.workload?.kind);
  // A random workload may be of either kind that creates and deletes keys.
  const workloadUsesCrud =
    workloadWrites.some((verb) => verb !== 'put' && verb !== 'cas') ||
    getRandomRanges(file, 'workload') !== undefined;
  const usesCrud = workloadUsesCrud || writes.some(({ verb }) => verb !== 'cas');
  for (const { index, verb } of writes) {
    const isMixed = verb === 'cas' ? usesCrud : workloadWrites.includes('cas');
    if (isMixed)
      reportError(
        ['faults', index, 'operation', verb],
        'cas mixed with create, update or delete, which no checker can judge',
        'read, put and cas; a cas creates with from: null, and deletes with value: null',
      );
  }
}

/** Checks that the quorum does not exceed the replica count. A quorum derived from `cluster.replicas` never does. */
function checkQuorum(file: ScenarioFile, reportError: ReportError): void {
  const { cluster, settings } = file;
  const ranges = getRandomRanges(file, 'cluster');
  const defaultReplicas = ranges ? Math.min(ranges.replicas.min, ranges.nodes.min) : DEFAULT_REPLICAS;
  const replicas = settings.replicas ?? cluster.replicas ?? defaultReplicas;
  for (const name of QUORUM_SETTINGS) {
    const size = settings[name] ?? 0;
    if (size > replicas)
      reportError(
        ['settings', name],
        `a quorum of ${size} among ${replicas} replicas`,
        `at most ${replicas}`,
      );
  }
  const usesDefault =
    settings.quorum === undefined &&
    (settings.readQuorum === undefined || settings.writeQuorum === undefined);
  if (!usesDefault || settings.replicas === undefined || DEFAULT_QUORUM <= replicas) return;
  const allowed = `at least ${DEFAULT_QUORUM}, or set quorum to at most ${replicas}`;
  reportError(['settings', 'replicas'], `a quorum of ${DEFAULT_QUORUM} among ${replicas} replicas`, allowed);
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
function checkEntryTimes(
  { entry, acts, lastTick }: ExpandedEntry,
  { heal, endTick }: Schedule,
  reportError: ReportError,
): void {
  const healTick = heal?.at;
  const lastTickPath = entry.until === lastTick ? ['until'] : ['at'];
  if (lastTick >= endTick)
    return reportError(
      lastTickPath,
      `the entry acts at ${lastTick}, when the run is over`,
      `ticks before the end, ${endTick}`,
    );
  if (healTick === undefined || ENTRY_TYPES[entry.entryKind]?.isAllowedAfterHeal) return;
  // An entry that only ends faults, such as a restart, may share its tick with `heal`.
  if (entry.at > healTick || (entry.at === healTick && !acts.every(isFaultEnding)))
    reportError(['at'], `a fault begins at ${entry.at}, after heal`, `ticks before heal, ${healTick}`);
  else if (lastTick > healTick)
    reportError(lastTickPath, `a fault ends at ${lastTick}, after heal`, `ticks up to heal, ${healTick}`);
}

/**
 * Checks that overlapping network faults have distinct IDs, and that requests have distinct numbers.
 * Otherwise removing one fault would remove both, and one reply would count for two requests.
 */
function checkUniqueIds(
  entries: readonly ExpandedEntry[],
  allActs: readonly Act[],
  reportError: ReportError,
): void {
  const entryIndexByActNumber = new Map(
    entries.flatMap(({ acts }, index) => acts.map(({ number }) => [number, index])),
  );
  const activeFaultIds = new Set<number>();
  const requestIds = new Set<number>();
  for (const act of allActs) {
    const entryIndex = entryIndexByActNumber.get(act.number);
    if (act.kind === 'request') {
      if (requestIds.has(act.request) && entryIndex !== undefined) {
        const path = ['faults', entryIndex, 'operation', 'request'];
        return reportError(path, `request ${act.request} is already used`, 'an unused number');
      }
      requestIds.add(act.request);
    } else if (act.kind === 'heal') activeFaultIds.clear();
    else if (act.kind === 'remove-fault') activeFaultIds.delete(act.fault);
    else if (act.kind === 'install-fault' || act.kind === 'isolate') {
      if (activeFaultIds.has(act.fault) && entryIndex !== undefined) {
        const problem = `fault ${act.fault} is already active at ${act.at}`;
        return reportError(['faults', entryIndex, 'fault'], problem, 'a number that no active fault has');
      }
      activeFaultIds.add(act.fault);
    }
  }
}
