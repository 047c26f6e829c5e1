import type { Row, Table } from '../../base/model/stored-data.ts';
import { NEW } from './normalize.ts';

/** A value in which an outcome differs from the right ones. */
export interface Difference {
  readonly table: string;
  /** Such as `wallets[1].balance` or `rows of orders`. */
  readonly label: string;
  readonly found: string;
  /** One for each right outcome. */
  readonly right: readonly string[];
}

type Data = readonly Table[];

interface Fact {
  readonly table: string;
  readonly values: string[];
}

const ID_COLUMNS = ['id', '_id', 'key'];

/** Returns the values that no right outcome has or, if the data is a mixture of those, that some lack. */
export function listDifferences(tables: Data, rightData: readonly Data[]): readonly Difference[] {
  const unique = listValues(tables, rightData).filter(({ found, right }) => !right.includes(found));
  return unique.length > 0 ? dropMiscounted(unique) : listMixture(tables, rightData);
}

/** Returns how the data differs from each right outcome in turn, so that the first few values rule them all out. */
export function listMixture(tables: Data, rightData: readonly Data[]): readonly Difference[] {
  const values = listValues(tables, rightData);
  const ranked = rightData.flatMap((_, outcome) =>
    dropMiscounted(values.filter(({ found, right }) => right[outcome] !== found))
      .toSorted((a, b) => Number(isRowCount(b.label)) - Number(isRowCount(a.label)))
      .map((difference, rank) => ({ difference, rank })),
  );
  return [...new Set(ranked.sort((a, b) => a.rank - b.rank).map(({ difference }) => difference))];
}

function isRowCount(label: string): boolean {
  return label.startsWith('rows of ');
}

/** One row more or less changes every column of its table. */
function dropMiscounted(differences: readonly Difference[]): readonly Difference[] {
  const miscounted = new Set(differences.flatMap(({ table, label }) => (isRowCount(label) ? [table] : [])));
  return differences.filter(({ table, label }) => !miscounted.has(table) || isRowCount(label));
}

/** Returns all values that count, whether they differ or not. */
function listValues(tables: Data, rightData: readonly Data[]): readonly Difference[] {
  const found = listFacts(tables);
  const right = rightData.map(listFacts);
  const format = (label: string, fact: Fact | undefined): string =>
    fact?.values.toSorted().join(', ') ?? (isRowCount(label) ? '0' : '(no row)');
  const all = [...new Map([...right.flatMap((facts) => [...facts]), ...found])].map(([label, { table }]) => ({
    table,
    label,
    found: format(label, found.get(label)),
    right: right.map((facts) => format(label, facts.get(label))),
  }));
  const cached = new Set(
    [tables, ...rightData].flat().flatMap(({ name, lifetime }) => (lifetime ? [name] : [])),
  );
  // A cached key may be missing, and its values say more than its count.
  return all.filter(
    ({ table, label }) => !cached.has(table) || (found.has(label) && !/^rows of |\.key$/.test(label)),
  );
}

function listFacts(tables: readonly Table[]): ReadonlyMap<string, Fact> {
  const facts = new Map<string, Fact>();
  for (const { name: table, rows, serials = [] } of tables) {
    const add = (label: string, value: string): void => {
      const fact = facts.get(label) ?? { table, values: [] };
      fact.values.push(value);
      facts.set(label, fact);
    };
    add(`rows of ${table}`, `${rows.length}`);
    for (const row of rows) {
      const id = findId(row, [...serials, ...ID_COLUMNS]);
      for (const [column, value] of row)
        add(`${table}${id === undefined || id === table ? '' : `[${id}]`}.${column}`, value ?? 'NULL');
    }
  }
  return facts;
}

function findId(row: Row, columns: readonly string[]): string | undefined {
  const id = row.find(([column]) => columns.includes(column))?.[1] ?? undefined;
  if (id === NEW) return undefined;
  return id !== undefined && id.length > 20 ? `${id.slice(0, 8)}…${id.slice(-6)}` : id;
}
