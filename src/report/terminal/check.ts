import type { JudgedEvents, JudgedVerdict } from '../../check/judged-events.ts';
import { getModelClaim } from '../../check/models/judge.ts';
import type { ClientOperation } from '../../check/operation.ts';
import { count } from '../../lib/words.ts';
import { printable } from '../../trace/format/name.ts';
import { formatClientOperation } from './client-operation.ts';
import type { Paint } from './paint.ts';
import type { Cell } from './table.ts';
import { formatTable } from './table.ts';

/** A history with its verdict. */
export interface CheckedHistory {
  readonly name: string;
  readonly judged: JudgedEvents;
  /** Formats the position of a line: `line 7`, with its file if there are several. */
  readonly placeOf: (line: number) => string;
}

/** The number of operations to print from the end of the longest linearization. */
const MAX_ORDER_OPERATIONS = 12;

/** Formats the verdict with the operations that contradict each other, and the longest order that was found. */
export function formatCheck({ name, judged, placeOf }: CheckedHistory, paint: Paint): readonly string[] {
  const { model, operations, keys, verdict, notes } = judged;
  return [
    `${paint.strong(name)}  ${count(operations, 'operation')} on ${count(keys, 'key')}, model ${model}`,
    `  ${formatVerdict(judged, paint)}`,
    ...(verdict.kind === 'broken' ? formatWitness(judged.model, verdict, placeOf, paint) : []),
    ...notes.map((note) => `  note: ${note}`),
  ];
}

function formatVerdict({ model, verdict }: JudgedEvents, paint: Paint): string {
  if (verdict.kind === 'holds') return `${paint.good('holds')}: ${formatClaim(model)}`;
  if (verdict.kind === 'undecided') return `${paint.strong('undecided')}: ${printable(verdict.why)}`;
  return `${paint.bad('broken')}: ${printable(verdict.why)}`;
}

/** Says in a sentence what a valid history of a model proves. */
export function formatClaim(model: JudgedEvents['model']): string {
  return ['register', 'cas-register', 'kv'].includes(model)
    ? 'every key is linearizable'
    : getModelClaim(model);
}

type BrokenVerdict = Extract<JudgedVerdict, { kind: 'broken' }>;

/** Models whose verdicts refer to transactions by their index: T1, T2 … */
const TRANSACTION_MODELS: readonly JudgedEvents['model'][] = ['list-append', 'rw-register'];

function formatWitness(
  model: JudgedEvents['model'],
  { operations, longest }: BrokenVerdict,
  placeOf: CheckedHistory['placeOf'],
  paint: Paint,
): readonly string[] {
  const names = TRANSACTION_MODELS.includes(model)
    ? operations.map((_, index) => `T${index + 1}`)
    : undefined;
  const table = formatOperations(operations, placeOf, paint, names);
  if (longest === undefined) return table;
  const omitted = longest.length - MAX_ORDER_OPERATIONS;
  const title = `  the longest order found has ${count(longest.length, 'operation')}${omitted > 0 ? `; its last ${MAX_ORDER_OPERATIONS}` : ''}:`;
  return [...table, title, ...formatOperations(longest.slice(-MAX_ORDER_OPERATIONS), placeOf, paint)];
}

/** Times are indexes of events, from 0. */
function formatOperations(
  operations: readonly ClientOperation[],
  placeOf: CheckedHistory['placeOf'],
  paint: Paint,
  names?: readonly string[],
): readonly string[] {
  return formatTable(
    operations.map((operation, index): readonly Cell[] => [
      { text: '  ' },
      ...(names === undefined ? [] : [{ text: names[index] ?? '' }]),
      { text: placeOf(operation.line) },
      { text: `process ${operation.process}`, paint: paint.faint },
      { text: formatClientOperation(operation) },
      { text: operation.outcome },
      { text: `events ${operation.call} to ${operation.return ?? 'never'}`, paint: paint.faint },
    ]),
  );
}

/** A file that is not a valid history, with the reason. */
export interface UnreadFile {
  readonly file: string;
  readonly problem: string;
}

/** The verdicts on several files. */
export interface CheckedFiles {
  readonly checked: readonly CheckedHistory[];
  readonly unread: readonly UnreadFile[];
  /** Files without any event. */
  readonly others: readonly string[];
}

/** Formats a line for each history, and a line with totals. */
export function formatChecks({ checked, unread, others }: CheckedFiles, paint: Paint): readonly string[] {
  const paints = { holds: paint.good, broken: paint.bad, undecided: paint.strong } as const;
  const counts = (['holds', 'broken', 'undecided'] as const).map(
    (kind) => `${checked.filter(({ judged }) => judged.verdict.kind === kind).length} ${kind}`,
  );
  const otherFiles = [
    ...(unread.length === 0 ? [] : [`${count(unread.length, 'file')} not read`]),
    ...(others.length === 0 ? [] : [`${count(others.length, 'other file')} without any event`]),
  ];
  return [
    ...formatTable(
      checked.map(({ name, judged: { model, operations, verdict }, placeOf }): readonly Cell[] => [
        { text: verdict.kind, paint: paints[verdict.kind] },
        { text: name },
        { text: count(operations, 'operation'), right: true },
        { text: model, paint: paint.faint },
        { text: verdict.kind === 'holds' ? '' : `${printable(verdict.why)}${formatPlace(verdict, placeOf)}` },
      ]),
    ),
    ...unread.map(({ file, problem }) => `${paint.strong('not read')}  ${file}: ${problem}`),
    `${count(checked.length, 'history', 'histories')}: ${[...counts, ...otherFiles].join(', ')}`,
  ];
}

function formatPlace(verdict: JudgedVerdict, placeOf: CheckedHistory['placeOf']): string {
  const [first] = verdict.kind === 'broken' ? verdict.operations : [];
  return first === undefined ? '' : ` (${placeOf(first.line)})`;
}
