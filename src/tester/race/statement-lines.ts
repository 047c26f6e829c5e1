/** Words the statements of a finding. A long one keeps the columns that matter. */

import { isColumn } from '../services/explain/traffic/effects.ts';
import { abbreviate } from '../services/explain/traffic/story-rows.ts';
import type { DataAccess, ExchangeResult } from '../services/traffic/exchange.ts';
import { formatLiteral, toLine } from '../services/traffic/values.ts';
import type { Cause } from './check/diagnose.ts';
import type { Statement } from './check/observation.ts';
import { MAX_RESULT_LENGTH, MAX_STATEMENT_LENGTH, type RaceStatement } from './finding.ts';

const MAX_COLUMNS = 2;
const MIN_CONDITION_LENGTH = 24;

export function nameActor(actor: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + actor);
}

export function formatStatements(
  { statements, differences, chain = {} }: Pick<Cause, 'statements' | 'differences'> & Partial<Cause>,
  getName = nameActor,
): readonly RaceStatement[] {
  const wrong = differences.flatMap(({ column }) => column?.split('.').at(-1) ?? []);
  const compared = chain.read?.reads.flatMap(({ where }) => where.map(([column]) => column)) ?? [];
  const assigned = statements.flatMap(({ writes }) => writes.flatMap(({ columns = [] }) => columns));
  return statements.map((statement: Statement) => {
    const { by, hostName, result, source, role } = statement;
    const isStale = statement === chain.read && statement.writes.length === 0;
    return {
      by: typeof by === 'number' ? getName(by) : { none: hostName, unknown: '?' }[by],
      text: shortenStatement(statement, [...wrong, ...compared]),
      result:
        role === 'command' || result?.error !== undefined
          ? summarizeResult(result, [...wrong, ...assigned])
          : '',
      ...(source !== undefined && { source }),
      ...(isStale && { part: 'read' as const }),
      ...(statement === chain.write && { part: 'write' as const }),
    };
  });
}

function shortenStatement(statement: Statement, keyColumns: readonly string[]): string {
  const {
    outline,
    verb,
    reads,
    writes: [write, ...moreWrites],
  } = statement;
  const line = abbreviate(statement);
  if (line.length <= MAX_STATEMENT_LENGTH || outline === undefined || moreWrites.length > 0) return line;
  const { name, where, columns } = write ?? reads.find((read) => read.where.length > 0) ?? { where: [] };
  const pairs = (some: DataAccess['where']): readonly string[] =>
    some.map(([column, value]) => `${column} = ${formatLiteral(value)}`);
  const condition = where.length === 0 ? '…' : `WHERE ${pairs(where).join(' AND ')} …`;
  if (write === undefined)
    return where.length === 0 || /\bwhere\b/i.test(line.slice(0, MAX_STATEMENT_LENGTH - MIN_CONDITION_LENGTH))
      ? line
      : `SELECT … FROM ${name} … ${condition}`;
  if (verb === 'insert') {
    const shown = where.filter(([column]) => keyColumns.includes(column)).slice(0, MAX_COLUMNS);
    const [names, values] = [shown.map(([column]) => column), shown.map(([, value]) => formatLiteral(value))];
    return shown.length === 0
      ? line
      : `INSERT INTO ${name} (${names.join(', ')}, …) VALUES (${values.join(', ')}, …)`;
  }
  const assignments = (statement.assignments ?? []).filter(
    ([column]) => keyColumns.includes(column) && columns?.includes(column),
  );
  const shown = assignments.slice(0, MAX_COLUMNS).map(([, text]) => text);
  if (shown.length === 0 || verb !== 'update') return line;
  return `UPDATE ${name} SET ${shown.join(', ')}${shown.length < (columns?.length ?? 0) ? ', …' : ''} ${condition}`;
}

/** A wide row gets cut, so it begins with `keyColumns`. */
function summarizeResult(result: ExchangeResult | undefined, keyColumns: readonly string[]): string {
  const { summary = 'no reply', columns = [], rows: [row] = [], rowCount } = result ?? {};
  if (rowCount !== 1 || row === undefined || row.length < 2 || summary.length <= MAX_RESULT_LENGTH)
    return summary;
  const indexes = keyColumns.map((name) => columns.findIndex((column) => isColumn(column, name)));
  return [...new Set([...indexes.filter((index) => index >= 0), ...columns.keys()])]
    .map((index) => `${columns[index]} = ${toLine(row[index] ?? 'NULL')}`)
    .join(', ');
}
