import { cpus, loadavg } from 'node:os';
import type { Interval } from './workload.ts';

export interface YearResult {
  readonly seconds: number;
  /** Begin and end in seconds. */
  readonly events: readonly {
    readonly name: string;
    readonly machine: number | undefined;
    readonly begin: number;
    readonly end: number;
  }[];
  /** Samples of the resident memory of each node, at equal intervals. Unit: bytes. */
  readonly memory: readonly (readonly number[])[];
  readonly memoryGrowth: number;
  readonly intervals: readonly Interval[];
  /** Why requests failed, with the number of those. */
  readonly reasons: ReadonlyMap<string, number>;
  /** Acknowledged writes that were lost, and values that went backwards. */
  readonly problems: readonly string[];
  readonly keys: number;
  readonly addresses: readonly string[];
}

const MIN_AVAILABILITY = 0.999;
const MAX_GROWTH = 0.15;

interface Demand {
  readonly name: string;
  readonly found: string;
  readonly demanded: string;
  readonly isMet: boolean;
}

function listDemands({ intervals, problems, memoryGrowth }: YearResult): readonly Demand[] {
  const succeeded = sum(intervals.map(({ succeeded }) => succeeded));
  const failed = sum(intervals.map(({ failed }) => failed));
  const availability = succeeded / Math.max(1, succeeded + failed);
  return [
    {
      name: 'acknowledged writes that were lost',
      found: String(problems.length),
      demanded: '0',
      isMet: problems.length === 0,
    },
    {
      name: `requests that succeeded, of ${succeeded + failed}`,
      found: percent(availability),
      demanded: `at least ${percent(MIN_AVAILABILITY)}`,
      isMet: availability >= MIN_AVAILABILITY,
    },
    {
      name: 'growth of memory, last quarter against the second',
      found: percent(memoryGrowth),
      demanded: `at most ${percent(MAX_GROWTH)}`,
      isMet: memoryGrowth <= MAX_GROWTH,
    },
  ];
}

export function isGoodYear(result: YearResult): boolean {
  return listDemands(result).every(({ isMet }) => isMet);
}

export function formatSummary(result: YearResult): string {
  const lines = listDemands(result).map(
    ({ name, found, demanded, isMet }) => `${isMet ? '✓' : '✗'} ${name}: ${found} (${demanded})`,
  );
  const reasons = Array.from(result.reasons, ([reason, count]) => `    ${count} × ${reason}`);
  return ['', ...lines, ...reasons, ...result.problems.slice(0, 10).map((problem) => `    ${problem}`)].join(
    '\n',
  );
}

/** A page with what was demanded, charts over time with the events in them, and a list of the events. */
export function formatPage(result: YearResult): string {
  const { seconds, events, intervals, memory, addresses, keys, problems } = result;
  const chart = (title: string, unit: string, lines: readonly (readonly number[])[]): string =>
    `<h2>${title}</h2>${drawChart(unit, lines, events, seconds)}`;
  const rows = events.map(({ name, machine, begin, end }) => {
    const within = intervals.filter(({ at }) => at <= end && at + seconds / intervals.length >= begin);
    const where = machine === undefined ? 'all' : (addresses[machine] ?? '');
    return [begin.toFixed(0), name, where, (end - begin).toFixed(0), sum(within.map(({ failed }) => failed))];
  });
  const span = seconds / Math.max(1, intervals.length);
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>A year of a cluster</title>
<style>body{font:16px/1.5 system-ui;max-width:60rem;margin:2rem auto;padding:0 1rem}table{border-collapse:collapse}
td,th{padding:.2rem .8rem;border-bottom:1px solid #ccc;text-align:left}svg{width:100%}.no{color:#b00}.yes{color:#070}</style>
<h1>A year of a cluster</h1>
<p>${addresses.length} nodes with three copies of ${keys} keys, for ${(seconds / 60).toFixed(0)} minutes, on one machine with
${cpus().length} processors, a load of ${(loadavg()[0] ?? 0).toFixed(1)} at the end, and Node.js ${process.version}.</p>
${formatTable(
  ['', 'found', 'demanded'],
  listDemands(result).map(({ name, found, demanded, isMet }) => [
    name,
    `<b class="${isMet ? 'yes' : 'no'}">${found}</b>`,
    demanded,
  ]),
)}
${problems.length === 0 ? '' : `<ul>${problems.map((problem) => `<li>${escapeHtml(problem)}`).join('')}</ul>`}
${chart('Requests a second: succeeded and failed', '/s', [intervals.map(({ succeeded }) => succeeded / span), intervals.map(({ failed }) => failed / span)])}
${chart(
  'Duration of requests: median and 99 %',
  'ms',
  [0.5, 0.99].map((part) => intervals.map(({ durations }) => quantile(durations, part))),
)}
${chart(
  'Memory of each node',
  'MB',
  addresses.map((_, index) => memory.map((sample) => (sample[index] ?? 0) / 1e6)),
)}
<h2>What happened</h2>
${formatTable(['at second', 'event', 'node', 'seconds until all was well', 'failed requests meanwhile'], rows)}
${result.reasons.size === 0 ? '' : '<h2>Why requests failed</h2>'}
${formatTable(
  ['requests', 'reason'],
  Array.from(result.reasons, ([reason, count]) => [count, escapeHtml(reason)]),
)}
</html>\n`;
}

const COLOURS = ['#36c', '#c33', '#393', '#a6a', '#c80'];
const [WIDTH, HEIGHT] = [900, 160];

function drawChart(
  unit: string,
  lines: readonly (readonly number[])[],
  events: YearResult['events'],
  seconds: number,
): string {
  const max = Math.max(1, ...lines.flat().filter(Number.isFinite));
  const paths = lines.map((line, index) => {
    const points = line.map((value, at) => {
      const y = HEIGHT - ((Number.isFinite(value) ? value : 0) / max) * (HEIGHT - 20);
      return `${((at / Math.max(1, line.length - 1)) * WIDTH).toFixed(1)},${y.toFixed(1)}`;
    });
    return `<polyline fill="none" stroke="${COLOURS[index % COLOURS.length]}" points="${points.join(' ')}"/>`;
  });
  const bands = events.map(({ name, begin, end }) => {
    const [x, width] = [(begin / seconds) * WIDTH, Math.max(1, ((end - begin) / seconds) * WIDTH)];
    return `<rect x="${x.toFixed(1)}" width="${width.toFixed(1)}" height="${HEIGHT}" fill="#0001"><title>${escapeHtml(name)}</title></rect>`;
  });
  return `<svg viewBox="0 0 ${WIDTH} ${HEIGHT}">${bands.join('')}${paths.join('')}<text x="4" y="14" font-size="12">${max.toFixed(0)} ${unit}</text></svg>`;
}

function formatTable(head: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const line = (cells: readonly (string | number)[], tag: string): string =>
    `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join('')}</tr>`;
  return `<table>${line(head, 'th')}${rows.map((row) => line(row, 'td')).join('')}</table>`;
}

function quantile(values: readonly number[], part: number): number {
  return [...values].sort((a, b) => a - b)[Math.floor(part * values.length)] ?? 0;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const percent = (part: number): string => `${(100 * part).toFixed(2)} %`;
const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
