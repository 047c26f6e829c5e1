/**
 * Lists all by which a statement may reach data. Unlike `accesses.ts` it errs on the side of too much, and so needs
 * little grammar: a catalogue later tells which of the names are tables, views or functions.
 */
import type { RowChange, SqlOutline } from '../exchange.ts';
import { getWord, isSymbol, type SqlNode } from './tokens.ts';

/** What the items are, in a list with commas. */
type List = 'tables' | 'assignments' | 'values';

const BEFORE_TABLE = new Set(['from', 'join', 'straight_join', 'using', 'table', 'only']);
/** Both dialects reserve these, so they are no aliases. */
const BEFORE_VALUES = new Set(['select', 'where', 'having']);
const CHANGES = new Map<string, readonly RowChange[]>([
  ['insert', ['insert']],
  ['copy', ['insert']],
  ['update', ['update']],
  ['delete', ['delete']],
]);

export function outlineSql(statements: readonly (readonly SqlNode[])[]): SqlOutline {
  const [sources, calls, assigned] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const changes = new Set<RowChange>();
  const scan = (nodes: readonly SqlNode[], first: List): void => {
    let list = first;
    let isItemStart = true;
    for (const [index, node] of nodes.entries()) {
      const next = nodes[index + 1];
      if (isSymbol(node, '.') || (isName(node) && isSymbol(next, '.'))) continue;
      const word = isSymbol(nodes[index - 1], '.') ? '' : getWord(node);
      const place = isItemStart ? list : 'values';
      if (node.kind === 'group') scan(node.nodes, place);
      else if (isName(node)) {
        if (next?.kind === 'group') calls.add(node.value);
        if (place !== 'values') (place === 'tables' ? sources : assigned).add(node.value);
      }
      for (const change of CHANGES.get(word) ?? []) changes.add(change);
      if (word === 'replace' && next?.kind !== 'group') changes.add('insert').add('delete');
      const begun = findList(word, nodes, index);
      list = begun ?? list;
      isItemStart = begun !== undefined || isSymbol(node, ',');
    }
  };
  for (const statement of statements) scan(statement, 'values');
  return { sources: [...sources], calls: [...calls], assigned: [...assigned], changes: [...changes] };
}

/** With ANSI_QUOTES, MySQL has names in double quotes. */
function isName(node: SqlNode): boolean {
  return node.kind === 'literal' ? node.source.startsWith('"') : node.kind === 'word' || node.kind === 'name';
}

/** Returns the list that a keyword begins. */
function findList(word: string, nodes: readonly SqlNode[], index: number): List | undefined {
  const [earlier, previous] = [getWord(nodes[index - 2]), getWord(nodes[index - 1])];
  // The table of a DELETE is its target.
  if (word === 'from' && (previous === 'distinct' || previous === 'delete')) return undefined;
  if (BEFORE_TABLE.has(word)) return 'tables';
  if (word === 'set' || (word === 'update' && earlier === 'duplicate')) return 'assignments';
  // `FOR ORDER BY` belongs to an index hint.
  return BEFORE_VALUES.has(word) || (word === 'by' && earlier !== 'for') ? 'values' : undefined;
}
