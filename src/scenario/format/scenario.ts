import type { Act } from '../act.ts';
import { HEAL_ACT_NUMBER, NETWORK_FAULTS } from '../expand/acts.ts';
import { NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import { formatLatency } from '../faults/links/latency.ts';
import { formatRatio } from '../file/exact-ratio.ts';
import { listHostNames } from '../host-names.ts';
import type { Scenario } from '../scenario.ts';
import { SERVICES } from '../services.ts';
import type { WatchPlan, WorkloadPlan } from '../workload.ts';
import type { Fields } from './acts.ts';
import { formatAct, formatActs } from './acts.ts';
import { renameHosts } from './rename-hosts.ts';

/**
 * How acts are written. `exact` gives each act its own entry in `faults`. `readable` writes them as a person
 * would: a fault and its end as one entry, and the baseline faults in the `network` section.
 */
export type FileStyle = 'readable' | 'exact';

/** Converts a scenario back to the top-level fields of a scenario file: the inverse of `buildScenario`. */
export function formatFields(scenario: Scenario, style: FileStyle): Fields {
  const { title, why, source, grading, seed, profile, settings, workload, expectations, remarks } = scenario;
  const { file: protocolFile, onError } = scenario.protocol ?? {};
  const hasServices = protocolFile === SERVICES;
  const isReadable = style === 'readable';
  const networkActs = isReadable ? scenario.acts.filter(isNetworkAct) : [];
  const healAct = scenario.acts.find((act) => isHealAct(act, scenario));
  const joins = formatJoins(scenario);
  const faultActs = scenario.acts.filter((act) => !networkActs.includes(act) && act !== healAct);
  const names = listHostNames(scenario);
  const faults = formatActs(faultActs, isReadable).map((entry) => renameHosts(entry, names));
  const wantedByChecker = Object.fromEntries(expectations.map(({ checker, wanted }) => [checker, wanted]));
  return omitUndefined({
    title,
    why: why === '' ? undefined : why,
    source: source === '' ? undefined : source,
    grading,
    seed,
    profile,
    settings: Object.keys(settings).length === 0 ? undefined : { ...settings },
    ...formatProtocol(scenario),
    services: hasServices ? formatServices(scenario) : undefined,
    onError,
    cluster: hasServices ? undefined : formatCluster(scenario),
    network: {
      latency: formatLatency(scenario.network.latency),
      ...Object.assign({}, ...networkActs.map(formatNetworkAct)),
    },
    workload: workload === undefined ? undefined : formatWorkload(workload),
    faults: faultActs.length + joins.length === 0 ? undefined : [...faults, ...joins],
    ...formatHeal(scenario, healAct),
    end: scenario.endTick,
    expect: expectations.length === 0 ? undefined : wantedByChecker,
    remarks: remarks.length === 0 ? undefined : [...remarks],
  });
}

function omitUndefined(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** Without a `healAct`, the faults stay active, and `heal` only marks when the time to converge starts. */
function formatHeal({ heal }: Scenario, healAct: Act | undefined): Fields {
  if (heal === undefined) return {};
  return {
    heal: healAct === undefined ? { at: heal.at, play: false } : heal.at,
    converge: heal.convergeTicks,
  };
}

function formatProtocol({ protocol }: Scenario): Fields {
  if (protocol === undefined || protocol.file === SERVICES) return {};
  const { file, speaks, env } = protocol;
  if (speaks === undefined) return { protocol: file };
  return { protocol: omitUndefined({ command: file, speaks, env }) };
}

/** Returns a `join` entry for each host that joins late, numbered above all other entries. */
function formatJoins({ acts, hosts }: Scenario): readonly Fields[] {
  const maxActNumber = acts.reduce((max, { number }) => Math.max(max, number), 0);
  // Each entry owns a range of act numbers. The joins start after the last used range and one spare range.
  const lastUsedRange = Math.floor(maxActNumber / NUMBERS_PER_ENTRY);
  const firstJoinRange = lastUsedRange + 2;
  const joiningHosts = hosts.filter(({ joins }) => joins === true);
  return joiningHosts.map(({ number, startTick }, index) => ({
    at: startTick,
    join: `n${number}`,
    number: (firstJoinRange + index) * NUMBERS_PER_ENTRY,
  }));
}

/** Must match the default of `starts` in `file/cluster-fields.ts`. */
const DEFAULT_STARTS_PER_TICK = 4;

function getDefaultStartTick(index: number): number {
  return Math.floor(index / DEFAULT_STARTS_PER_TICK);
}

function formatCluster(scenario: Scenario): Fields {
  // Maelstrom's built-in services get their hosts implicitly.
  const hosts = scenario.hosts.filter(({ service }) => service === undefined);
  // The start of a joining host is written in its `join` entry instead.
  const starts = hosts.map(({ startTick, joins }, index) =>
    joins === true ? getDefaultStartTick(index) : startTick,
  );
  const hasDefaultStarts = starts.every((start, index) => start === getDefaultStartTick(index));
  const zones = hosts.map(({ zone = 'none' }) => zone);
  const weights = hosts.map(({ weight = 1 }) => weight);
  const names = hosts.map(({ cluster }) => cluster);
  const introducers = hosts.filter(({ introducer }) => introducer).map(({ number }) => `n${number}`);
  return omitUndefined({
    nodes: hosts.length,
    starts: hasDefaultStarts ? undefined : starts,
    introducers: introducers.join() === 'n1' ? undefined : introducers,
    zones: zones.every((zone) => zone === 'none') ? undefined : zones,
    weights: weights.every((weight) => weight === 1) ? undefined : weights,
    names: names.includes(undefined) ? undefined : names,
  });
}

/** Groups the hosts by service. Clients are written as services too, with an explicit start tick. */
function formatServices({ hosts }: Scenario): Fields {
  const names = new Set(hosts.flatMap(({ process }) => process?.service ?? []));
  return Object.fromEntries(
    [...names].map((name) => {
      const serviceHosts = hosts.filter(({ process }) => process?.service === name);
      const { service: _service, ...fields } = serviceHosts[0]?.process ?? {};
      const start = serviceHosts[0]?.startTick ?? 0;
      const hostsField = serviceHosts.length === 1 ? {} : { hosts: serviceHosts.length };
      return [name, { ...fields, ...hostsField, ...(start === 0 ? {} : { start }) }];
    }),
  );
}

function formatWorkload(plan: WorkloadPlan): Fields {
  const {
    kind,
    clients,
    keys,
    operations,
    reads,
    batch,
    lists,
    startTick,
    loop,
    timeoutTicks,
    retries,
    coordinator,
  } = plan;
  return omitUndefined({
    kind,
    clients,
    keys,
    operations,
    reads: formatRatio(reads),
    start: startTick,
    batch,
    lists: lists === undefined ? undefined : formatRatio(lists),
    ...(loop.kind === 'closed' ? { think: loop.thinkTicks } : { every: loop.everyTicks }),
    timeout: timeoutTicks,
    retries,
    coordinator,
    singleWriter: plan.singleWriter,
    level: plan.level,
    conditions: plan.conditions,
    ttl: plan.ttl,
    watch: plan.watch === undefined ? undefined : formatWatch(plan.watch),
  });
}

function formatWatch({ watchers, selection, room, thinkTicks }: WatchPlan): Fields {
  const { prefix, isSingleKey } = selection;
  return { watchers, ...(isSingleKey === true ? { key: prefix } : { prefix }), room, think: thinkTicks };
}

/**
 * Returns whether an act came from the file's `network` section rather than from `faults`. Such an act installs
 * a fault on all links at tick 0. Its number is reserved: it is the index of the fault's kind in
 * `NETWORK_FAULTS`, and also serves as the fault's ID.
 */
function isNetworkAct(act: Act): boolean {
  if (act.kind !== 'install-fault' || act.at !== 0 || act.fault !== act.number) return false;
  const { linkFault } = act;
  return linkFault.kind === NETWORK_FAULTS[act.number] && Object.keys(linkFault.links).length === 0;
}

/**
 * Converts an act to its field in `network`. That is its entry in `faults` without `at`, except for
 * `reorder`.
 */
function formatNetworkAct(act: Act): Fields {
  const { at: _at, ...field } = formatAct(act);
  if (act.kind !== 'install-fault' || act.linkFault.kind !== 'reorder') return field;
  return { reorder: { share: formatRatio(act.linkFault.ratio), by: act.linkFault.by } };
}

/** Returns whether an act came from the file's top-level `heal` field. */
function isHealAct(act: Act, { heal }: Scenario): boolean {
  return act.kind === 'heal' && act.at === heal?.at && act.number === HEAL_ACT_NUMBER;
}
