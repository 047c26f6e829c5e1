/** Says what a statement of SQL does. Only its keywords and operators count, and no quoted name or literal. */
import type { Meaning, SqlOutline } from '../exchange.ts';
import { toLine } from '../values.ts';
import { getWord, isSymbol, nest, type SqlNode, splitAt, type Token } from './tokens.ts';

const LOCK = /\bfor (?:no key )?(?:update|share)\b|\block in share mode\b/g;
const RANGE = /(?<![<>]) [<>]=? (?![<>])|& &|\b(?:between|overlaps)\b/;

/** @param format gives a token with the value of its parameter */
export function describeMeaning(
  tokens: readonly Token[],
  { changes, calls }: SqlOutline,
  format: (token: Token) => string,
): Meaning {
  const syntax = tokens
    .map((token) => (token.kind === 'symbol' ? token.source : getWord(token) || '?'))
    .join(' ');
  const unlocked = syntax.replaceAll(LOCK, '');
  const verb =
    getWord(tokens[0]) === 'rollback'
      ? 'undo'
      : toVerb(changes.filter((change) => change !== 'update' || /\bupdate\b/.test(unlocked)));
  const aggregate =
    (['count', 'sum'] as const).find((name) => calls.includes(name)) ??
    (['min', 'max', 'avg'].some((name) => calls.includes(name))
      ? 'other'
      : calls.includes('exists') && 'exists');
  const addsTo = tokens.flatMap(({ value }, index) =>
    verb && value && isSymbol(tokens[index + 1], '+') && tokens[index + 2]?.kind !== 'literal' ? [value] : [],
  );
  return {
    ...(addsTo.length > 0 && { addsTo }),
    ...(verb && { verb }),
    ...(unlocked !== syntax && { isLocking: true }),
    ...(RANGE.test(syntax) && { hasRange: true }),
    ...(aggregate && { aggregate }),
    ...(verb === 'update' && { assignments: listAssignments(nest(tokens), format) }),
  };
}

function toVerb(changes: SqlOutline['changes']): Meaning['verb'] {
  if (changes.length < 2) return changes[0];
  return changes.includes('insert') ? 'upsert' : 'delete';
}

function listAssignments(
  nodes: readonly SqlNode[],
  format: (token: Token) => string,
): NonNullable<Meaning['assignments']> {
  const start = nodes.findIndex((node) => getWord(node) === 'set');
  if (start < 0) return [];
  const clause = nodes.slice(start + 1);
  const end = clause.findIndex((node) => ['where', 'from', 'returning'].includes(getWord(node)));
  return splitAt(clause.slice(0, end < 0 ? undefined : end), ',').map((item) => {
    const sign = item.findIndex((node) => isSymbol(node, '='));
    const expression = item.slice(sign + 1).map((node) => (node.kind === 'group' ? '(…)' : format(node)));
    const column = item[sign - 1]?.value ?? '';
    return [column, toLine(`${column} = ${expression.join(' ')}`)];
  });
}
