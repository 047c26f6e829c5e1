/** Words the steps of a story of services for the terminal, and folds repeats. */

import { cut } from '../../../../base/lib/readable-text.ts';
import { toLine } from '../../traffic/values.ts';
import type {
  ConnectionChange,
  Moment,
  RunTraffic,
  TimedExchange,
  TrafficConnection,
} from './run-traffic.ts';
import { selectStorySteps } from './select-steps.ts';
import { listSteps, type Step } from './steps.ts';

export interface StoryRow {
  readonly at: Moment;
  /** The index among the lanes in focus. Absent for a fault, a printed line and the failure. */
  readonly column?: number;
  readonly text: string;
  /** The source line, a wait for a lock, a number of repeats. */
  readonly remarks: readonly string[];
  /** `strong` for the clash, for stops and for the failure; `slight` for background. */
  readonly weight: 'slight' | 'plain' | 'strong';
}

/** Rows of one column that follow each other with the same `likeness` are folded. */
type Draft = StoryRow & { readonly likeness?: string };

const MAX_STATEMENT_LENGTH = 120;
const MAX_RESULT_LENGTH = 70;
const MAX_LOG_LENGTH = 160;
const MIN_FOLDED = 3;
const MAX_REFUSALS = 10;
const MAX_LOG_LINES = 12;
const MAX_LOG_LINES_BESIDE_CLASH = 4;

/** Returns all steps of a failed run, in order. */
export function listStoryRows(traffic: RunTraffic): readonly StoryRow[] {
  const { focus, failure, clash, connections } = traffic;
  if (failure === undefined) return [];
  const { main, refusals, logs } = selectStorySteps(traffic, listSteps(traffic));
  const draftRefusal = ({ at, change, connection = -1 }: Step): Draft => {
    const { client, server, port } = connections[connection] ?? {};
    return draftLine(at, `${client} cannot connect to ${server}:${port}: ${change?.code}`, 'plain');
  };
  const draftLog = ({ at, host, text, fact }: Step): Draft =>
    draftLine(at, `${host} ${fact ? '' : 'prints: '}${cut(toLine(text), MAX_LOG_LENGTH)}`, 'slight');
  const drafts = [
    ...fold(refusals.map(draftRefusal)).slice(-MAX_REFUSALS),
    ...fold(logs.map(draftLog)).slice(clash === undefined ? -MAX_LOG_LINES : -MAX_LOG_LINES_BESIDE_CLASH),
    ...main.map((step) => ({
      ...draftStep(traffic, step),
      ...(focus && step.lane !== undefined && { column: focus.lanes.indexOf(step.lane) }),
    })),
  ];
  return fold(drafts.sort((a, b) => a.at.order - b.at.order));
}

function draftLine(at: Moment, text: string, weight: Draft['weight']): Draft {
  return { at, text, remarks: [], weight, likeness: text };
}

function draftStep({ exchanges, connections, clash }: RunTraffic, step: Step): Draft {
  const { kind, at, host, text, source, change } = step;
  const [exchange, connection] = [exchanges[step.exchange ?? -1], connections[step.connection ?? -1]];
  if (exchange !== undefined) {
    const weight = clash?.exchanges.includes(exchange.id) ? 'strong' : 'plain';
    return kind === 'statement'
      ? draftExchange(at, exchange, weight)
      : { at, ...wordMessage(kind, exchange), weight };
  }
  if (connection && change) return draftChange(connection, change);
  if (kind !== 'failure') return draftLine(at, text, step.isStop ? 'strong' : 'plain');
  return {
    at,
    text: `fails${host ? ` on ${host}` : ''}: ${toLine(text.split('\n')[0] ?? '')}`,
    remarks: source === undefined ? [] : [source],
    weight: 'strong',
  };
}

function wordMessage(
  kind: Step['kind'],
  { arrived, answered, returned, body, result }: TimedExchange,
): Pick<Draft, 'text' | 'remarks'> {
  const withBody = (text: string, content = ''): string =>
    `${text} ${cut(toLine(content), MAX_RESULT_LENGTH)}`.trim();
  if (kind === 'response')
    return {
      text: withBody(`response ${result?.summary}`, result?.body),
      remarks: returned ? [] : ['never received'],
    };
  if (arrived === undefined) return { text: 'request is sent, and never arrives', remarks: [] };
  return { text: withBody('request', body), remarks: answered ? [] : ['never answered'] };
}

/** Whether a store only confirms a statement, or that it has changed one row. */
function isRoutine({ protocol, role, reads, writes, result, transactionEnd }: TimedExchange): boolean {
  const { error, rows, changedCount } = result ?? {};
  if (error !== undefined || protocol === 'http' || protocol === 'unknown' || role === 'push') return false;
  if (role === 'commit' && transactionEnd === 'rolled-back') return false;
  if (changedCount !== undefined) return changedCount === 1 && rows === undefined;
  if (reads.length > 0 && writes.length === 0) return false;
  // Redis confirms with a value.
  return rows === undefined || (protocol === 'redis' && role !== 'commit' && rows.join() === 'OK');
}

function draftExchange(at: Moment, exchange: TimedExchange, weight: Draft['weight']): Draft {
  const { role, arrived, answered, returned, result, expects, source, lockWaitMs, protocol } = exchange;
  const outcome =
    result === undefined || isRoutine(exchange) ? '' : ` → ${cut(result.summary, MAX_RESULT_LENGTH)}`;
  const fate =
    !arrived && role !== 'push'
      ? 'never arrived'
      : !answered
        ? 'no reply'
        : !returned && 'reply never received';
  const remarks = [
    source,
    lockWaitMs !== undefined && `waited ${lockWaitMs} ms for a lock`,
    (expects === 'reply' || protocol === 'unknown' || answered !== undefined) && fate,
  ].filter((remark) => typeof remark === 'string');
  const target =
    protocol === 'http' || protocol === 'unknown'
      ? `${role === 'push' ? 'from' : 'to'} ${exchange.server}: `
      : '';
  return {
    // The row of a call has its response.
    at: protocol === 'http' ? (answered ?? arrived ?? at) : at,
    text: `${target}${abbreviate(exchange)}${outcome}`,
    remarks,
    weight: role === 'begin' ? 'slight' : weight,
    likeness: JSON.stringify([
      exchange.shape,
      result?.error,
      result?.changedCount,
      result?.rowCount,
      remarks,
    ]),
  };
}

/** Makes the statement of an ORM fit: drops its quotes, and the columns that it returns. */
export function abbreviate({ summary, protocol }: Pick<TimedExchange, 'summary' | 'protocol'>): string {
  if (summary.length <= MAX_STATEMENT_LENGTH / 2 || (protocol !== 'postgres' && protocol !== 'mysql'))
    return cut(summary, MAX_STATEMENT_LENGTH);
  const plain = summary.replaceAll(/('[^']*')|["`](\w+)["`]/g, '$1$2');
  return cut(plain.replace(/ (RETURNING) [^']{30,}$/i, ' $1 …'), MAX_STATEMENT_LENGTH);
}

function draftChange(
  { client, server }: TrafficConnection,
  { at, kind, host, code }: ConnectionChange,
): Draft {
  if (kind === 'connect') return { at, text: `connects to ${server}`, remarks: [], weight: 'slight' };
  const action = kind === 'error' ? `gets ${code} on` : `${kind}s`;
  const text = `${host} ${action} the connection to ${host === client ? server : client}`;
  return { at, text, remarks: [], weight: 'plain' };
}

function fold(drafts: readonly Draft[]): readonly Draft[] {
  const groups: Draft[][] = [];
  const latestByColumn = new Map<number | undefined, Draft[]>();
  const getLikeness = (draft: Draft | undefined) =>
    draft?.weight === 'strong' ? undefined : draft?.likeness;
  for (const draft of drafts) {
    const group = latestByColumn.get(draft.column);
    if (getLikeness(draft) !== undefined && getLikeness(draft) === getLikeness(group?.[0]))
      group?.push(draft);
    else {
      groups.push([draft]);
      latestByColumn.set(draft.column, groups.at(-1) ?? []);
    }
  }
  const folded = groups.flatMap((group): readonly Draft[] => {
    const [first] = group;
    if (first === undefined || group.length < MIN_FOLDED) return group;
    const { likeness: _, ...row } = first;
    return [
      {
        ...row,
        remarks: [...row.remarks, `and ${group.length - 1} more times until ${group.at(-1)?.at.tick} ms`],
      },
    ];
  });
  return folded.sort((a, b) => a.at.order - b.at.order);
}
