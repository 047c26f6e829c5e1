import { cut } from '../../../../base/lib/readable-text.ts';
import type { Command, ExchangeRole, ValueText } from '../exchange.ts';
import { formatLiteral, MASK, MAX_TEXT_LENGTH, toLine } from '../values.ts';
import { AccessFinder } from './accesses.ts';
import { describeMeaning } from './meaning.ts';
import { outlineSql } from './outline.ts';
import {
  canNest,
  getWord,
  isSymbol,
  nest,
  type SqlDialect,
  type SqlNode,
  splitAt,
  type Token,
  tokenize,
} from './tokens.ts';

const SETUP_WORDS = new Set(['set', 'show', 'use', 'reset', 'discard', 'deallocate', '']);
/** A longer list of columns is left out of a summary. */
const MAX_COLUMNS_LENGTH = 30;
/** Only this much of a statement is examined. */
const MAX_SQL_LENGTH = 200_000;
/** The statements that reach data only by the tables and functions that they name. */
const PLAIN_WORDS = new Set(
  `select with values table insert replace update delete merge copy savepoint release rollback set lock unlock listen
  unlisten notify close`.split(/\s+/),
);
/** MySQL runs the text of such a comment. PostgreSQL has escapes in such a name, and hides what is in `pg_temp`. */
const HIDDEN_SYNTAX: Readonly<Record<SqlDialect, RegExp>> = {
  mysql: /\/\*M?!|\{\s*oj\b/i,
  postgres: /\bu&"|\bpg_temp\b/i,
};
const MAX_REMEMBERED_LENGTH = 4_000_000;

/** The runs of a search repeat the same statements. */
const remembered = { commands: new Map<string, Command>(), length: 0 };

/** Describes one statement, or several with semicolons between them. */
export function describeSql(sql: string, parameters: readonly ValueText[], dialect: SqlDialect): Command {
  if (sql.length > MAX_SQL_LENGTH) return { ...parseSql(sql, parameters, dialect), isOpaque: true };
  const key = `${dialect}${JSON.stringify(parameters)}${sql}`;
  const known = remembered.commands.get(key);
  if (known !== undefined) return known;
  if (remembered.length > MAX_REMEMBERED_LENGTH) {
    remembered.commands.clear();
    remembered.length = 0;
  }
  const command = parseSql(sql, parameters, dialect);
  remembered.commands.set(key, command);
  remembered.length += key.length;
  return command;
}

function parseSql(sql: string, parameters: readonly ValueText[], dialect: SqlDialect): Command {
  const plainTokens = tokenize(sql.slice(0, MAX_SQL_LENGTH), dialect);
  const tokens = maskPasswords(plainTokens);
  const statements = splitAt(nest(tokens), ';').filter((nodes) => nodes.length > 0);
  const finder = new AccessFinder(parameters);
  for (const statement of statements) finder.addStatement(statement);
  const roles = new Set(statements.map(getRole));
  if (roles.size > 1) roles.delete('setup');
  const [role = 'setup'] = roles;
  const formatValue = ({ kind, value, source }: Token): string => {
    const parameter = kind === 'parameter' ? parameters[Number(value)] : undefined;
    return parameter === undefined ? source : formatLiteral(parameter);
  };
  const shape = joinTokens(tokens, ({ kind, source }) =>
    kind === 'literal' || kind === 'parameter' ? '?' : source,
  );
  const outline = outlineSql(statements);
  const isOpaque =
    finder.hasUnclearTarget ||
    !statements.every(isPlain) ||
    !canNest(tokens) ||
    HIDDEN_SYNTAX[dialect].test(sql);
  return {
    role: roles.size > 1 ? 'command' : role,
    text: cut(tokens === plainTokens ? sql : joinTokens(tokens, ({ source }) => source), MAX_TEXT_LENGTH),
    parameters,
    summary: toLine(joinTokens(omitColumns(tokens), formatValue)),
    // Lists of any length are alike.
    shape: cut(shape.replaceAll(/(?<=\?)(?:, ?\?)+/g, ''), MAX_TEXT_LENGTH),
    reads: finder.reads,
    writes: finder.writes,
    outline,
    ...describeMeaning(tokens, outline, formatValue),
    ...(isOpaque && { isOpaque }),
    expects: 'reply',
  };
}

/** An ORM lists all columns, which would leave no room for the condition. Calls and subqueries say more, and stay. */
function omitColumns(tokens: readonly Token[]): readonly Token[] {
  const end = tokens.findIndex((token) => getWord(token) === 'from');
  if (getWord(tokens[0]) !== 'select' || end === -1) return tokens;
  const columns = tokens.slice(1, end);
  const isLong = joinTokens(columns, ({ source }) => source).length > MAX_COLUMNS_LENGTH;
  if (!isLong || columns.some((token) => isSymbol(token, '('))) return tokens;
  return tokens.toSpliced(1, columns.length, { kind: 'symbol', value: '…', source: '…', isSpaced: true });
}

function isPlain(nodes: readonly SqlNode[]): boolean {
  const [first = '', second] = nodes.slice(0, 2).map(getWord);
  if (second === 'prepared' || (first === 'set' && second === 'statement')) return false;
  return PLAIN_WORDS.has(first) || nodes[0]?.kind === 'group' || getRole(nodes) !== 'command';
}

/** Whether a `SET` has a query, calls a function for a user's variable, or is MariaDB's `SET STATEMENT … FOR`. */
function maySetUseData(nodes: readonly SqlNode[]): boolean {
  const { sources, calls } = outlineSql([nodes]);
  const isUserVariable = isSymbol(nodes[1], '@') && !isSymbol(nodes[2], '@');
  return sources.length > 0 || (isUserVariable && calls.length > 0) || getWord(nodes[1]) === 'statement';
}

function getRole(nodes: readonly SqlNode[]): ExchangeRole {
  const words = nodes.slice(0, 4).map(getWord);
  const [first = '', second] = words;
  if (first === 'begin' ? second !== 'not' : first === 'start' && second === 'transaction') return 'begin';
  if (first === 'commit' || first === 'end') return 'commit';
  // `ROLLBACK TO` returns to a savepoint.
  if (first === 'rollback' || first === 'abort') return words.includes('to') ? 'command' : 'rollback';
  // The isolation level matters to a race.
  if (first === 'set' && (words.includes('transaction') || maySetUseData(nodes))) return 'command';
  return SETUP_WORDS.has(first) && nodes[0]?.kind !== 'group' ? 'setup' : 'command';
}

/** Masks the literals of a statement that sets the password of a database's user. */
function maskPasswords(tokens: readonly Token[]): readonly Token[] {
  const isSecret = (token: Token, index: number): boolean =>
    getWord(token) === 'identified' ||
    (getWord(token) === 'password' &&
      (tokens[index + 1]?.kind === 'literal' || (index === 1 && getWord(tokens[0]) === 'set')));
  const start = tokens.findIndex(isSecret);
  if (start === -1) return tokens;
  return tokens.map((token, index) =>
    index > start && token.kind === 'literal' ? { ...token, value: MASK, source: `'${MASK}'` } : token,
  );
}

function joinTokens(tokens: readonly Token[], format: (token: Token) => string): string {
  return tokens.map((token, index) => (token.isSpaced && index > 0 ? ' ' : '') + format(token)).join('');
}
