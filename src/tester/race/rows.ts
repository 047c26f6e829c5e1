/** Which rows statements use, as far as their conditions tell. It orders a search, and narrows only a quick one. */

import { type DataAccess, mayOverlap } from '../services/traffic/exchange.ts';
import { toKeyShape } from '../services/traffic/stored-data.ts';
import type { Statement } from './check/observation.ts';

export interface RowAccess extends Pick<DataAccess, 'name' | 'where'> {
  readonly use: 'read' | 'insert' | 'write';
}

export type Accessing = Pick<Statement, 'reads' | 'writes' | 'tables' | 'verb' | 'isLocking' | 'shape'>;

export function listRowAccesses(statements: readonly Accessing[]): readonly RowAccess[] {
  const accesses = statements.flatMap(({ reads, writes, tables, verb }): readonly RowAccess[] => {
    const use = verb === 'insert' ? 'insert' : 'write';
    const isNamed = (table: string): boolean =>
      [...reads, ...writes].some(({ name }) => `.${table}`.endsWith(`.${toKeyShape(name)}`));
    // Behind a view or a cascade, any row may be meant. The check of a foreign key is left out.
    const [hiddenUse, used] =
      writes.length > 0 ? (['write', tables.writes] as const) : (['read', tables.reads] as const);
    return [
      ...reads.map(({ name, where }) => ({ name, where, use: 'read' }) as const),
      ...writes.map(({ name, where }) => ({ name, where, use }) as const),
      ...used.flatMap((name) => (isNamed(name) ? [] : [{ name, where: [], use: hiddenUse }])),
    ];
  });
  return [...new Map(accesses.map((access) => [JSON.stringify(access), access])).values()];
}

/** Whether one side may write a row that the other uses. */
export function shareRow(some: readonly RowAccess[], others: readonly RowAccess[]): boolean {
  return some.some((a) => others.some((b) => mayOverlap(a, b) && (isChangedBy(a, b) || isChangedBy(b, a))));
}

function isChangedBy(access: RowAccess, { use, where }: RowAccess): boolean {
  if (use === 'read' || access.use === 'insert') return false;
  // A row that is looked up by a generated key is no new one.
  return (
    use === 'write' ||
    where.length === 0 ||
    access.where.length === 0 ||
    access.where.some(([column]) => where.some(([other]) => other === column))
  );
}
