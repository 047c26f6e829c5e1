import { RELEASED_VERSION } from '../../cli/build-released.ts';
import type { DiskUse } from './disk-use.ts';
import type { Kill } from './kill.ts';
import type { OpenLoop } from './overload.ts';
import type { Rate } from './rates.ts';
import type { RingChange } from './ring-change.ts';
import type { SingleTime } from './single-times.ts';
import type { Soak } from './soak.ts';
import { isMet, type Target } from './targets.ts';
import type { TransactionFigures } from './transactions.ts';
import type { EtcdComparison } from './versus-etcd.ts';

/** The header of each table. */
export const HEADERS = {
  rates: rateHeader('× bare'),
  releasedRates: rateHeader(`× ${RELEASED_VERSION}`),
  times: line('one after the other', ['mean ms', 'p50', 'p99']),
  etcd: line('ours, then etcd over gRPC', [
    '× etcd',
    '× leader',
    '/cpu s',
    '/cpu s',
    '/s',
    '/s',
    'kB',
    'kB',
    'fewest',
    'fewest',
  ]),
  transactions: line('transactions', [
    'cas ms',
    '2 keys ms',
    '× cas',
    'moves/s',
    'cpu ms',
    'conflicts',
    'fewest',
    'most',
  ]),
  kills: line('one node killed', ['answered', 'failed', 'longest ms', 'before', 'to first']),
  loops: line('open loop', [
    'share',
    'offered/s',
    'good/s',
    'p50',
    'p99',
    'p99.9 ms',
    'refused/s',
    'p99 ms',
    'failed',
  ]),
  soaks: line('soak', ['seconds', 'answered', 'failed', 'MB first', 'MB last', 'growth']),
  ringChanges: line('change of the ring', ['seconds', 'cpu s', 'turn ms', '× memory', 'failed', 'suspected']),
  diskUses: line('disk of a node', ['live MB', 'used MB', 'cpu s']),
  targets: line('target', ['wanted', 'measured', 'by cpu', 'met']),
};

function rateHeader(ratio: string): string {
  return line('rate', [
    'conns',
    'rate/s',
    ratio,
    'mean',
    'p50',
    'p99',
    'p99.9 ms',
    'failed',
    'cpu µs',
    ratio,
    'load µs',
  ]);
}

export function rateLine(row: Rate): string {
  const { name, level, verb, connections, rate, rateOfBare, mean, p50, p99, p999 } = row;
  return line(`${name}, ${level} ${verb.toUpperCase()}`, [
    `${connections}`,
    rate.toFixed(0),
    rateOfBare.toFixed(2),
    ...[mean, p50, p99, p999].map((millis) => millis.toFixed(1)),
    `${row.failures}`,
    row.cpuMicros.toFixed(0),
    row.cpuOfBare.toFixed(2),
    row.loadMicros.toFixed(0),
  ]);
}

export function timeLine({ name, verb, mean, p50, p99 }: SingleTime): string {
  const word = { put: 'insertion', get: 'retrieval', delete: 'deletion' }[verb];
  return line(
    `${name}, ${word}`,
    [mean, p50, p99].map((millis) => millis.toFixed(2)),
  );
}

export function transactionLine(row: TransactionFigures): string {
  const { name, casMs, transactionMs, transferRate, conflicts, fewestTransfers, mostTransfers } = row;
  return line(name, [
    ...[casMs, transactionMs, transactionMs / casMs].map((figure) => figure.toFixed(2)),
    transferRate.toFixed(0),
    row.transferCpuMs.toFixed(1),
    ...[conflicts, fewestTransfers, mostTransfers].map((figure) => figure.toFixed(0)),
  ]);
}

export function etcdLine({ name, ours, etcd, etcdAtLeader }: EtcdComparison): string {
  const both = (figure: keyof typeof ours, digits: number) =>
    [ours, etcd].map((side) => side[figure].toFixed(digits));
  return line(name, [
    ...[etcd, etcdAtLeader].map((side) => (side ? (ours.perCpuSecond / side.perCpuSecond).toFixed(2) : '')),
    ...both('perCpuSecond', 0),
    ...both('perSecond', 0),
    ...both('kilobytes', 1),
    ...both('fewestShare', 2),
  ]);
}

export function killLine(row: Kill): string {
  const { name, verb, availability, failures, stall, stallBefore, toFirstSuccess } = row;
  return line(`${name}, ${verb.toUpperCase()}`, [
    `${(100 * availability).toFixed(3)} %`,
    `${failures}`,
    ...[stall, stallBefore, toFirstSuccess].map((millis) => millis.toFixed(0)),
  ]);
}

export function loopLine(row: OpenLoop): string {
  const { name, verb, share, offered, rate, p50, p99, p999, refused, refusedP99, failures } = row;
  return line(`${name}, ${verb.toUpperCase()}`, [
    share.toFixed(2),
    `${offered}`,
    rate.toFixed(0),
    ...[p50, p99, p999].map((millis) => millis.toFixed(1)),
    refused.toFixed(0),
    refused === 0 ? '–' : refusedP99.toFixed(1),
    `${failures}`,
  ]);
}

export function soakLine({ name, seconds, answered, failures, resident, growth }: Soak): string {
  const megabytes = (bytes = 0) => (bytes / 2 ** 20).toFixed(0);
  return line(name, [
    `${seconds}`,
    `${answered}`,
    `${failures}`,
    megabytes(resident[0]),
    megabytes(resident.at(-1)),
    `${(100 * growth).toFixed(1)} %`,
  ]);
}

export function ringChangeLine(row: RingChange): string {
  return line(row.name, [
    row.seconds.toFixed(1),
    row.cpuSeconds.toFixed(1),
    row.longestTurnMs.toFixed(0),
    row.memoryOfRest.toFixed(2),
    `${row.failures}`,
    `${row.suspicions}`,
  ]);
}

export function diskUseLine({ name, liveMegabytes, usedMegabytes, cpuSeconds }: DiskUse): string {
  return line(
    name,
    [liveMegabytes, usedMegabytes, cpuSeconds].map((figure) => figure.toFixed(1)),
  );
}

export function targetLine(target: Target): string {
  const wanted = target.min === undefined ? `≤ ${target.max}` : `≥ ${target.min}`;
  return line(target.what, [
    wanted,
    formatFigure(target.value),
    target.byCpu === undefined ? '' : formatFigure(target.byCpu),
    isMet(target) ? 'yes' : 'NO',
  ]);
}

const formatFigure = (value: number) => value.toFixed(Number.isInteger(value) ? 0 : 3);

export function line(name: string, cells: readonly string[]): string {
  return `${name.padEnd(52)} ${cells.map((cell) => cell.padStart(9)).join(' ')}\n`;
}
