/**
 * Finds the tables and rows that a statement names. It knows the clauses that SQL's dialects share, and no
 * schema: what views, triggers, functions and cascades touch is not seen. A condition that it does not
 * understand is left out, which only widens an access.
 */

import { cut } from '../../../../base/lib/readable-text.ts';
import type { DataAccess, ValueText } from '../exchange.ts';
import { MAX_ROWS, MAX_VALUE_LENGTH } from '../values.ts';
import { getWord, isSymbol, type SqlNode, splitAt } from './tokens.ts';

type Nodes = readonly SqlNode[];

interface Table {
  readonly name: string;
  readonly alias: string;
  /** What follows the name. */
  readonly rest: Nodes;
}

interface Equality {
  readonly table: string | undefined;
  readonly column: string;
  readonly value: string;
}

const QUERY_WORDS = new Set(['select', 'with', 'insert', 'replace', 'update', 'delete', 'merge']);
const CLAUSE_WORDS = new Set(
  `select from join using on where set values value returning group order having limit offset fetch for window
  into insert update delete merge truncate table when lock`.split(/\s+/),
);
const SET_OPERATORS = ['union', 'intersect', 'except'];
/** Words that may stand before the name of a table. */
const MODIFIERS = new Set(['only', 'lateral', 'ignore', 'low_priority', 'if', 'not', 'exists']);
const DEFINITION_WORDS = new Set(['create', 'alter', 'drop', 'truncate']);

export class AccessFinder {
  readonly reads: DataAccess[] = [];
  readonly writes: DataAccess[] = [];
  /** Whether a statement may write a table that is not among `writes`. */
  hasUnclearTarget = false;
  readonly #parameters: readonly ValueText[];
  /** The names that `WITH` defines, which are no tables. */
  readonly #queryNames = new Set<string>();

  constructor(parameters: readonly ValueText[]) {
    this.#parameters = parameters;
  }

  addStatement(nodes: Nodes): void {
    if (getWord(nodes[0]) === 'with') this.#addQueryNames(nodes);
    let queries: readonly Nodes[] = [nodes];
    for (const operator of SET_OPERATORS) queries = queries.flatMap((query) => splitAt(query, operator));
    for (const query of queries)
      this.#addQuery(['all', 'distinct'].includes(getWord(query[0])) ? query.slice(1) : query);
    this.#addSubqueries(nodes);
  }

  #addQueryNames(nodes: Nodes): void {
    const end = nodes.findIndex((node, index) => index > 0 && QUERY_WORDS.has(getWord(node)));
    for (const [first, second] of splitAt(nodes.slice(1, end), ','))
      this.#queryNames.add((getWord(first) === 'recursive' ? second : first)?.value ?? '');
  }

  #addSubqueries(nodes: Nodes): void {
    for (const node of nodes)
      if (node.kind === 'group' && isQuery(node.nodes)) this.addStatement(node.nodes);
      else if (node.kind === 'group') this.#addSubqueries(node.nodes);
  }

  #addQuery(nodes: Nodes): void {
    const clauses = splitClauses(nodes);
    const getClause = (word: string): Nodes => clauses.find(([other]) => other === word)?.[1] ?? [];
    const firstWord = getWord(nodes[0]);
    const verb = firstWord === 'with' ? (clauses[1]?.[0] ?? '') : firstWord;
    this.hasUnclearTarget ||= firstWord === 'with' && !QUERY_WORDS.has(verb);
    if (verb === 'copy') return this.#addCopy(nodes);
    const targetClause = findTargetClause(verb, clauses);
    const targets = this.#listTables(targetClause ?? [], 'targets');
    const sources = clauses
      // The list of tables may go on after the condition of a join.
      .map(([word, body], index): Clause => {
        const comma =
          word === 'on' && clauses[index - 1]?.[0] === 'join'
            ? body.findIndex((node) => isSymbol(node, ','))
            : -1;
        return comma === -1 ? [word, body] : ['from', body.slice(comma + 1)];
      })
      .filter(([word, body]) => ['from', 'join', 'using'].includes(word) && body !== targetClause)
      .flatMap(([, body]) =>
        QUERY_WORDS.has(verb) || verb === 'create' ? this.#listTables(body, 'sources') : [],
      );
    this.hasUnclearTarget ||= isTargetUnclear(verb, clauses, targets.length);
    const isInsert = verb === 'insert' || verb === 'replace';
    const equalities = this.#listEqualities(getClause('where'));
    const isOnlyTable = sources.length + (isInsert ? 0 : targets.length) === 1;
    const toAccess = ({ name, alias }: Table): DataAccess => ({
      name,
      where: equalities
        .filter(({ table }) => (table === undefined ? isOnlyTable : table === alias))
        .map(({ column, value }) => [column, value]),
    });
    for (const source of sources) this.reads.push(toAccess(source));
    const columns = splitAt(getClause('set'), ',').flatMap(
      (assignment) => readName(assignment)?.parts.slice(-1) ?? [],
    );
    for (const target of targets)
      if (isInsert) this.#addInsert(target, [...getClause('values'), ...getClause('value')]);
      else this.writes.push({ ...toAccess(target), ...(columns.length > 0 ? { columns } : {}) });
  }

  #addCopy(nodes: Nodes): void {
    const isImport = nodes.some((node) => getWord(node) === 'from');
    const name = readName(nodes.slice(1))?.parts.at(-1);
    if (name !== undefined) (isImport ? this.writes : this.reads).push({ name, where: [] });
  }

  /** Adds an access for each new row, with its values. */
  #addInsert({ name, rest }: Table, values: Nodes): void {
    const listItems = (group: SqlNode | undefined) =>
      group?.kind === 'group' ? splitAt(group.nodes, ',') : [];
    const columns = listItems(rest.find(({ kind }) => kind === 'group')).map(
      ([column]) => column?.value ?? '',
    );
    const rows = values.filter(({ kind }) => kind === 'group');
    if (rows.length === 0 || rows.length > MAX_ROWS) return void this.writes.push({ name, where: [] });
    for (const row of rows) {
      const where = listItems(row).flatMap((item, index) => {
        const [column, value] = [columns[index], this.#readConstant(item)];
        return column === undefined || value === undefined ? [] : [[column, value] as const];
      });
      this.writes.push({ name, where });
    }
  }

  #listTables(clause: Nodes, use: 'sources' | 'targets'): readonly Table[] {
    return splitAt(clause, ',').flatMap((item): Table[] => {
      const nodes = item.slice(item.findIndex((node) => !MODIFIERS.has(getWord(node))));
      const { parts = [], rest = [] } = readName(nodes) ?? {};
      const name = parts.at(-1);
      const isFunction = use === 'sources' && rest[0]?.kind === 'group';
      const isDefined = use === 'sources' && parts.length === 1 && this.#queryNames.has(name ?? '');
      if (name === undefined || isFunction || isDefined) return [];
      const alias = readName(getWord(rest[0]) === 'as' ? rest.slice(1) : rest)?.parts[0];
      const isJoinWord = /^(?:inner|left|right|full|cross|natural)$/.test(alias ?? '');
      return [{ name, alias: alias === undefined || isJoinWord ? name : alias, rest }];
    });
  }

  /** Lists the `column = constant` that a condition implies. */
  #listEqualities(condition: Nodes): readonly Equality[] {
    if (condition.some((node) => ['or', 'xor', 'case'].includes(getWord(node)) || isSymbol(node, '|')))
      return [];
    return splitAt(condition, 'and').flatMap((term): readonly Equality[] => {
      const [first] = term;
      if (term.length === 1 && first?.kind === 'group') return this.#listEqualities(first.nodes);
      const { parts = [], rest: [operator, ...operand] = [] } = readName(term) ?? {};
      const column = parts.at(-1);
      const value =
        isSymbol(operator, '=') || getWord(operator) === 'in' ? this.#readConstant(operand) : undefined;
      return column === undefined || value === undefined ? [] : [{ table: parts.at(-2), column, value }];
    });
  }

  /** Reads a literal or a parameter, which may have parentheses or a cast. */
  #readConstant([first, ...rest]: Nodes): string | undefined {
    const isCast = isSymbol(rest[0], '::') && rest.slice(1).every(({ kind }) => kind !== 'symbol');
    if (rest.length > 0 && !isCast) return undefined;
    if (first?.kind === 'group') return this.#readConstant(first.nodes);
    if (first?.kind === 'parameter') return this.#parameters[Number(first.value)] ?? undefined;
    return first?.kind === 'literal' ? cut(first.value, MAX_VALUE_LENGTH) : undefined;
  }
}

type Clause = readonly [word: string, body: Nodes];

/** Cuts a query at its keywords. The first clause is what precedes them all. */
function splitClauses(nodes: Nodes): readonly Clause[] {
  const clauses: [string, SqlNode[]][] = [['', []]];
  for (const [index, node] of nodes.entries()) {
    const word = getWord(node);
    const previous = nodes[index - 1];
    // As in `IS DISTINCT FROM` and `t.order`. Columns may be called `value` and `offset`.
    const isName =
      (word === 'from' && getWord(previous) === 'distinct') ||
      isSymbol(previous, '.') ||
      isSymbol(nodes[index + 1], '=') ||
      (word === 'value' && nodes[index + 1]?.kind !== 'group');
    if (CLAUSE_WORDS.has(word) && !isName) clauses.push([word, []]);
    else clauses.at(-1)?.[1].push(node);
  }
  return clauses;
}

/** `replace` and `insert` are functions too. */
function isQuery([first, second]: Nodes): boolean {
  const word = getWord(first);
  return word === 'select' || (QUERY_WORDS.has(word) && (second?.kind === 'word' || second?.kind === 'name'));
}

/** `SELECT INTO` creates a table, and MySQL can update and delete in any table of a join. */
function isTargetUnclear(verb: string, clauses: readonly Clause[], targetCount: number): boolean {
  const words = clauses.map(([word]) => word);
  if (verb === 'select') return words.includes('into');
  if (!QUERY_WORDS.has(verb)) return false;
  const index = words.indexOf(verb);
  const body = clauses[index]?.[1] ?? [];
  if (
    verb === 'update' &&
    (words[index + 1] !== 'set' || body.some((node) => getWord(node) === 'straight_join'))
  )
    return true;
  return targetCount !== 1 || (verb === 'delete' && body.length > 0);
}

/** Returns the clause that names what a statement writes. */
function findTargetClause(verb: string, clauses: readonly Clause[]): Nodes | undefined {
  const find = (word: string) => clauses.find(([other]) => other === word)?.[1];
  if (verb === 'update') return find('update');
  if (verb === 'delete') return find('from');
  if (verb === 'insert' || verb === 'replace' || verb === 'merge') return find('into') ?? find('insert');
  if (!DEFINITION_WORDS.has(verb)) return undefined;
  // `ALTER TABLE` has a list of changes, not of tables.
  return verb === 'alter' ? splitAt(find('table') ?? [], ',')[0] : (find('table') ?? find('truncate'));
}

/** Reads a name such as `public."Wallet"` from the start of `nodes`. */
function readName(nodes: Nodes): { readonly parts: readonly string[]; readonly rest: Nodes } | undefined {
  const parts: string[] = [];
  for (let index = 0; ; index += 2) {
    const node = nodes[index];
    if (node?.kind !== 'word' && node?.kind !== 'name') return undefined;
    parts.push(node.value);
    if (!isSymbol(nodes[index + 1], '.')) return { parts, rest: nodes.slice(index + 1) };
  }
}
