import { RELEASED_VERSION } from '../../cli/build-released.ts';
import type { DiskUse } from './disk-use.ts';
import type { Kill } from './kill.ts';
import type { OpenLoop } from './overload.ts';
import type { Rate } from './rates.ts';
import type { RingChange } from './ring-change.ts';
import type { SingleTime } from './single-times.ts';
import type { Soak } from './soak.ts';
import type { TransactionFigures } from './transactions.ts';
import type { EtcdComparison } from './versus-etcd.ts';

/** All that a run has measured. */
export interface Results {
  readonly rates: readonly Rate[];
  readonly times: readonly SingleTime[];
  readonly transactions: readonly TransactionFigures[];
  readonly etcdComparisons: readonly EtcdComparison[];
  readonly kills: readonly Kill[];
  readonly loops: readonly OpenLoop[];
  readonly soaks: readonly Soak[];
  readonly ringChanges: readonly RingChange[];
  readonly diskUses: readonly DiskUse[];
  /** `…OfBare` is the ratio to the last release. */
  readonly releasedRates: readonly Rate[];
  /** Of this build and of the last release. They have no target. */
  readonly releasedRingChanges: readonly RingChange[];
}

/** A measured figure, and the bounds that it should keep. */
export interface Target {
  readonly what: string;
  readonly value: number;
  readonly min?: number;
  readonly max?: number;
  /** The same ratio by processor time for a request, which other work of the machine disturbs less than rates. */
  readonly byCpu?: number;
}

export function isMet({
  value,
  min = Number.NEGATIVE_INFINITY,
  max = Number.POSITIVE_INFINITY,
}: Target): boolean {
  return value >= min && value <= max;
}

/** What is compared: the same verb at the same number of connections. */
interface Comparison {
  readonly verb: 'put' | 'get';
  readonly connections: number;
}

/** Lists the targets whose figures were measured. */
export function listTargets(results: Results): readonly Target[] {
  const cases = [50, 200].flatMap((connections) =>
    (['put', 'get'] as const).map((verb): Comparison => ({ verb, connections })),
  );
  return [
    ...cases.flatMap((comparison) => listRatioTargets(results.rates, comparison)),
    ...(['put', 'get'] as const).flatMap((verb) => listCrowdTargets(results.rates, verb)),
    ...results.transactions.filter(({ name }) => name.startsWith('orrery')).flatMap(listTransactionTargets),
    ...results.etcdComparisons.flatMap(listEtcdTargets),
    ...results.kills.filter(({ name }) => name.startsWith('orrery')).flatMap(listKillTargets),
    ...results.loops.filter(({ share }) => share > 1).map(createOverloadTarget),
    ...results.soaks.map(({ name, seconds, growth }) => ({
      what: `${name}: memory after ${seconds} s, growth`,
      value: growth,
      max: 0.1,
    })),
    ...results.ringChanges.flatMap((change) => listRingChangeTargets(change, results.ringChanges)),
    ...results.diskUses.map(({ name, liveMegabytes, usedMegabytes }) => ({
      what: `${name}: MB on disk`,
      value: usedMegabytes,
      max: 3 * liveMegabytes + 64,
    })),
    ...results.releasedRates.flatMap((row) =>
      compareWithBare(`${row.name}: ${row.verb} at ${row.connections}, of ${RELEASED_VERSION}`, row, 0.95),
    ),
  ];
}

/** A change that was also measured with ten times the keys only shows whether the cost grows with their number. */
function listRingChangeTargets({ name, ...row }: RingChange, all: readonly RingChange[]): readonly Target[] {
  const tenfold = all.find(({ kind, keyCount }) => kind === row.kind && keyCount === 10 * row.keyCount);
  if (tenfold !== undefined)
    return [
      { what: `${name}: cpu, of ten times the keys`, value: row.cpuSeconds / tenfold.cpuSeconds, max: 0.2 },
    ];
  return [
    { what: `${name}: seconds`, value: row.seconds, max: 300 },
    { what: `${name}: longest turn, ms of cpu`, value: row.longestTurnMs, max: 250 },
    { what: `${name}: memory, of that at rest`, value: row.memoryOfRest, max: 1.3 },
    { what: `${name}: failed requests`, value: row.failures, max: 0 },
    { what: `${name}: suspicions`, value: row.suspicions, max: 0 },
  ];
}

function listRatioTargets(rates: readonly Rate[], { verb, connections }: Comparison): readonly Target[] {
  const find = (name: string, level: string) =>
    rates.find(
      (row) =>
        row.name === name && row.level === level && row.verb === verb && row.connections === connections,
    );
  const [memory, durable] = [find('orrery, memory', 'quorum'), find('orrery, log', 'quorum')];
  const express = find('express + unary gRPC', 'quorum');
  const label = `${verb.toUpperCase()} at ${connections}`;
  const isPut = verb === 'put';
  return [
    ...compareWithBare(`quorum ${label}, memory, of bare`, memory, 0.6),
    ...(isPut ? compareWithBare(`quorum ${label}, durable, of bare`, durable, 0.35) : []),
    ...compareRates(`quorum ${label}, memory, of Express`, memory, express, 15),
  ];
}

function compareWithBare(what: string, row: Rate | undefined, min: number): readonly Target[] {
  return row === undefined ? [] : [{ what, value: row.rateOfBare, byCpu: 1 / row.cpuOfBare, min }];
}

/** Both were measured beside the bare server, each in its own rounds. */
function compareRates(
  what: string,
  ours: Rate | undefined,
  theirs: Rate | undefined,
  min: number,
): readonly Target[] {
  if (ours === undefined || theirs === undefined) return [];
  const [value, byCpu] = [ours.rateOfBare / theirs.rateOfBare, theirs.cpuOfBare / ours.cpuOfBare];
  return [{ what, value, byCpu, min }];
}

function listCrowdTargets(rates: readonly Rate[], verb: 'put' | 'get'): readonly Target[] {
  const rows = rates.filter(
    (row) =>
      row.name.startsWith('orrery') &&
      row.level === 'quorum' &&
      row.verb === verb &&
      row.connections === 1_000,
  );
  return rows.flatMap(({ name, mean, failures }) => [
    { what: `${name}: mean ${verb} of 1 000 at once, ms`, value: mean, max: verb === 'put' ? 100 : 50 },
    { what: `${name}: failed ${verb}s of 1 000 at once`, value: failures, max: 0 },
  ]);
}

function listTransactionTargets({
  name,
  casMs,
  transactionMs,
  fewestTransfers,
}: TransactionFigures): readonly Target[] {
  return [
    { what: `${name}: transaction of two keys, of cas`, value: transactionMs / casMs, max: 8 },
    { what: `${name}: transfers of the slowest client`, value: fewestTransfers, min: 1 },
  ];
}

function listEtcdTargets({ name, goals, ours, etcd }: EtcdComparison): readonly Target[] {
  const { ofEtcd, kilobytes, fewestShare } = goals;
  const targets: Target[] = [];
  if (ofEtcd !== undefined)
    targets.push({ what: `${name}, of etcd`, value: ours.perCpuSecond / etcd.perCpuSecond, min: ofEtcd });
  if (kilobytes !== undefined)
    targets.push({ what: `${name}: kB written`, value: ours.kilobytes, max: kilobytes });
  if (fewestShare !== undefined)
    targets.push({ what: `${name}: fewest, of mean`, value: ours.fewestShare, min: fewestShare });
  return targets;
}

function listKillTargets({ name, verb, failures, stall, availability }: Kill): readonly Target[] {
  return [
    { what: `${name} killed: failed ${verb}s at the others`, value: failures, max: 0 },
    { what: `${name} killed: longest ${verb}, ms`, value: stall, max: 250 },
    { what: `${name} killed: ${verb}s answered`, value: availability, min: 0.999 },
  ];
}

function createOverloadTarget({ name, verb, failures }: OpenLoop): Target {
  return {
    what: `${name}: ${verb}s at twice its rate that failed otherwise than by 503`,
    value: failures,
    max: 0,
  };
}
