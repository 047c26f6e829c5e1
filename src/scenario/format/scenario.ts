/**
 * Converts a scenario back to the plain values of a scenario file, which `runner/open/parse/format-scenario.ts` writes as YAML. The keys
 * here are the file's field names; `file/*-fields.ts` describes each.
 */

import type { Act } from '../../sim/acts/act.ts';
import { NETWORK_FAULTS } from '../../sim/acts/link-fault.ts';
import { isAtomicKind, type WatchPlan, type WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import { HEAL_ACT_NUMBER } from '../expand/acts.ts';
import { NUMBERS_PER_ENTRY } from '../faults/expansion/expansion.ts';
import { toLatencyField } from '../faults/links/latency.ts';
import { formatRatio } from '../fields/exact-ratio.ts';
import { DEFAULT_STARTS } from '../file/cluster-fields.ts';
import { listHostNames } from '../host-names.ts';
import type { Scenario } from '../scenario.ts';
import { type Fields, toEntries, toEntry } from './acts.ts';
import { renameHosts } from './rename-hosts.ts';

/**
 * How acts (the scheduled steps) are written. `exact` gives each its own entry in `faults`. `readable` writes
 * them as a person would: a fault and its end as one entry, and baseline faults in the `network` section.
 */
export type FileStyle = 'readable' | 'exact';

/**
 * Converts a scenario back to the top-level fields of a scenario file: the inverse of `buildScenario`.
 * @param complete gets the omitted fields too, as undefined, so that it can place its own among them
 */
export function toFields(
  scenario: Scenario,
  style: FileStyle,
  complete?: (fields: Fields, scenario: Scenario) => Fields,
): Fields {
  const { title, why, source, grading, seed, profile, settings, workload, expectations, remarks } = scenario;
  const isReadable = style === 'readable';
  const networkActs = isReadable ? scenario.acts.filter(isNetworkAct) : [];
  const healAct = scenario.acts.find((act) => isHealAct(act, scenario));
  const joins = toJoinEntries(scenario);
  const faultActs = scenario.acts.filter((act) => !networkActs.includes(act) && act !== healAct);
  const hostNames = listHostNames(scenario);
  const faults = toEntries(faultActs, isReadable).map((entry) => renameHosts(entry, hostNames));
  const wantedByChecker = Object.fromEntries(expectations.map(({ checker, wanted }) => [checker, wanted]));
  const fields = {
    title,
    why: why === '' ? undefined : why,
    source: source === '' ? undefined : source,
    grading,
    checkState: scenario.checksState,
    seed,
    date: scenario.date,
    profile,
    settings: Object.keys(settings).length === 0 ? undefined : { ...settings },
    ...toProtocolField(scenario),
    onError: scenario.onError,
    cluster: toClusterSection(scenario),
    network: {
      ...scenario.network,
      latency: toLatencyField(scenario.network.latency),
      ...Object.assign({}, ...networkActs.map(toNetworkField)),
    },
    workload: workload && toWorkloadSection(workload),
    faults: faultActs.length + joins.length === 0 ? undefined : [...faults, ...joins],
    ...toHealFields(scenario, healAct),
    end: scenario.endTick,
    recovery: scenario.recoveryTicks,
    expect: expectations.length === 0 ? undefined : wantedByChecker,
    finding: scenario.finding,
    remarks: remarks.length === 0 ? undefined : remarks,
  };
  return omitUndefined(complete?.(fields, scenario) ?? fields);
}

export function omitUndefined(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** Without a `healAct`, the faults stay active, and `heal` only marks when the time to converge starts. */
function toHealFields({ heal }: Scenario, healAct: Act | undefined): Fields {
  if (heal === undefined) return {};
  return {
    heal: healAct === undefined ? { at: heal.at, play: false } : heal.at,
    converge: heal.convergeTicks,
  };
}

function toProtocolField({ protocol }: Scenario): Fields {
  if (protocol === undefined || protocol.ownNode) return {};
  const { file, speaks, env, firstNode } = protocol;
  if (speaks === undefined) return { protocol: file };
  return { protocol: omitUndefined({ command: file, speaks, env, firstNode }) };
}

/** Returns a `join` entry for each host that joins late, numbered above all other entries. */
function toJoinEntries({ acts, hosts }: Scenario): readonly Fields[] {
  const maxActNumber = acts.reduce((max, { number }) => Math.max(max, number), 0);
  // Each entry owns a range of act numbers (IDs). An entry that starts in mid-range can reach into the next
  // one, so the joins skip that too.
  const lastUsedRange = Math.floor(maxActNumber / NUMBERS_PER_ENTRY);
  const firstJoinRange = lastUsedRange + 2;
  const joiningHosts = hosts.filter(({ joins }) => joins === true);
  return joiningHosts.map(({ number, startTick }, index) => ({
    at: startTick,
    join: `n${number}`,
    number: (firstJoinRange + index) * NUMBERS_PER_ENTRY,
  }));
}

function getDefaultStartTick(index: number): number {
  return Math.floor(index / DEFAULT_STARTS.together) * DEFAULT_STARTS.every;
}

function toClusterSection(scenario: Scenario): Fields {
  // Maelstrom's built-in services get their hosts implicitly.
  const hosts = scenario.hosts.filter(({ service }) => service === undefined);
  // The start of a joining host is written in its `join` entry instead.
  const starts = hosts.map(({ startTick, joins }, index) =>
    joins === true ? getDefaultStartTick(index) : startTick,
  );
  const hasDefaultStarts = starts.every((start, index) => start === getDefaultStartTick(index));
  const zones = hosts.map(({ zone = 'none' }) => zone);
  const weights = hosts.map(({ weight = 1 }) => weight);
  const clusterNames = hosts.map(({ cluster }) => cluster);
  const introducers = hosts.filter(({ introducer }) => introducer).map(({ number }) => `n${number}`);
  return omitUndefined({
    nodes: hosts.length,
    starts: hasDefaultStarts ? undefined : starts,
    introducers: introducers.join() === 'n1' ? undefined : introducers,
    zones: zones.every((zone) => zone === 'none') ? undefined : zones,
    weights: weights.every((weight) => weight === 1) ? undefined : weights,
    names: clusterNames.includes(undefined) ? undefined : clusterNames,
  });
}

function toWorkloadSection(plan: WorkloadPlan): Fields {
  const { kind, clients, keys, operations, reads, batch, lists, loop, retries, coordinator } = plan;
  return omitUndefined({
    kind,
    clients,
    keys,
    operations,
    reads: formatRatio(reads),
    once: plan.once && formatRatio(plan.once),
    finalReads: plan.finalReads,
    start: plan.startTick,
    batch,
    lists: lists === undefined ? undefined : formatRatio(lists),
    repeats: plan.repeats === undefined ? undefined : formatRatio(plan.repeats),
    overtaken: plan.overtaken && formatRatio(plan.overtaken),
    ...(loop.kind === 'closed' ? { think: loop.thinkTicks } : { every: loop.everyTicks }),
    timeout: plan.timeoutTicks,
    retries,
    coordinator,
    singleWriter: isAtomicKind(kind) ? undefined : plan.singleWriter,
    level: plan.level,
    conditions: plan.conditions,
    ttl: plan.ttl,
    deletes: plan.deletes,
    connections: plan.connections,
    sample: plan.sample,
    valueSize: plan.valueSize,
    preload: plan.preload,
    watch: plan.watch === undefined ? undefined : toWatchSection(plan.watch),
  });
}

function toWatchSection(plan: WatchPlan): Fields {
  const { prefix, isSingleKey } = plan.selection;
  const keys = isSingleKey === true ? { key: prefix } : { prefix };
  return omitUndefined({
    watchers: plan.watcherCount,
    ...keys,
    room: plan.bufferSize,
    think: plan.thinkTicks,
    reconnect: plan.reconnectTicks,
  });
}

/**
 * Returns whether an act came from the file's `network` section: it installs a fault on all links at tick 0,
 * and both its number and the fault's ID are the index of the fault's kind in `NETWORK_FAULTS`.
 */
function isNetworkAct(act: Act): boolean {
  if (act.kind !== 'install-fault' || act.at !== 0 || act.fault !== act.number) return false;
  const { linkFault } = act;
  return linkFault.kind === NETWORK_FAULTS[act.number] && Object.keys(linkFault.links).length === 0;
}

/** Converts an act to its field in `network`: its entry in `faults` without `at`, except for `reorder`. */
function toNetworkField(act: Act): Fields {
  const { at: _at, ...field } = toEntry(act);
  if (act.kind !== 'install-fault' || act.linkFault.kind !== 'reorder') return field;
  return { reorder: { share: formatRatio(act.linkFault.ratio), by: act.linkFault.by } };
}

/** Returns whether an act came from the file's top-level `heal` field. */
function isHealAct(act: Act, { heal }: Scenario): boolean {
  return act.kind === 'heal' && act.at === heal?.at && act.number === HEAL_ACT_NUMBER;
}
