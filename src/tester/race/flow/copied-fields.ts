/**
 * Finds the fields that a handler reads from a copy of its input, such as `{ ...request.body }`. The hook cannot watch a
 * plain copy, so it reports the source around it, in JavaScript or Python. The result is only a guess to be tried.
 */
import type { SourceExcerpt } from './hook/report.ts';

const COPY = /\.\.\.|\*\*|\b(?:assign|JSON\.parse|dict|copy)\(/;
/** A line after which an object or a list of arguments goes on. */
const CONTINUED = /(?:[,(]|(?:[=(,]|const|let|var)\s*\{)\s*$/;
/** The result of any other call, as in `saved = await save({ ...body })`, has fields of its own. */
const ASSIGNED =
  /^\s*(?:(?:const|let|var) )?(\w+)(?::[^=]+)?\s*=\s*(?:\{|Object\.assign\(|JSON\.parse\(|dict\(|.*\.copy\()/;
/** The items of a list are copied, and any name may stand for one of them afterwards. */
const COPIED_ITEMS = /\.(?:map|flatMap|push|append)\(|\bfor \w+ in\b/;
const ITEM_NAME =
  /\bfor \(?(?:(?:const|let|var) )?(\w+) (?:of|in)\b|\.reduce\(\(\w+, (\w+)|\.\w+\((?:async )?\(?(\w+)[\w:, ]*\)? =>/g;
const REST = /\.\.\.(\w+)\s*\}\s*=/;
const UNPACKED = /^\s*(?:const|let|var) \{([^{}]*)\}\s*=\s*(?:\{|Object\.assign\()/;

/** Returns undefined if the statement makes no copy, but for example prints the object. */
export function listCopiedFields({ before, after }: SourceExcerpt): readonly string[] | undefined {
  const head = before.slice(before.findLastIndex((line) => !CONTINUED.test(line)) + 1);
  const lines = [...head, ...after];
  const last = lines.findIndex((line) => !CONTINUED.test(line));
  const statement = lines
    .slice(0, last + 2)
    .filter((line, index) => index <= last || /^\s*\}/.test(line))
    .join(' ');
  if (!COPY.test(statement)) return undefined;
  const variable = (REST.exec(statement) ?? ASSIGNED.exec(statement))?.[1];
  const copiesItems = COPIED_ITEMS.test(statement);
  if (variable === undefined && !copiesItems) return listUnpacked(UNPACKED.exec(statement)?.[1] ?? '');
  const indent = statement.search(/\S/);
  const end = lines.findIndex((line) => line.trim() !== '' && line.search(/\S/) < indent);
  const code = lines.slice(0, end < 0 ? undefined : end).join('\n');
  const items = copiesItems ? [...code.matchAll(ITEM_NAME)].map((match) => match.slice(1).join('')) : [];
  const names = [...new Set([variable ?? [], items].flat().flatMap((name) => listReads(name, code)))];
  // The handler itself supplies `owner` in `{ ...body, owner: user.id }`.
  return names.filter((name) => !new RegExp(`\\b${name}['"]?:`).test(statement));
}

function listReads(variable: string, code: string): readonly string[] {
  const member = String.raw`(?:\[|\.(?:get|pop)\()['"](\w+)['"]\]?|\??\.(\w+)\b(?!\()`;
  const uses = [
    ...code.matchAll(new RegExp(String.raw`(?<![\w.])${variable}(?:${member})(\s*=(?!=))?`, 'g')),
  ];
  const patterns = [...code.matchAll(new RegExp(String.raw`\{([^{}]*)\}\s*=\s*${variable}(?![\w.[])`, 'g'))];
  return [
    ...new Set([
      ...uses.flatMap(([, key, property, assignment]) => (assignment ? [] : (key ?? property ?? []))),
      ...patterns.flatMap(([, pattern = '']) => listUnpacked(pattern)),
    ]),
  ];
}

/** Returns `a` and `b` for the pattern `a: renamed, b = 1`. */
function listUnpacked(pattern: string): readonly string[] {
  return pattern.split(',').flatMap((part) => /^\w+/.exec(part.trim()) ?? []);
}
