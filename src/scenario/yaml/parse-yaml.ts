/** Parses the YAML of all inputs, within their limits. The `yaml` package has none, and is quadratic in keys and aliases. */

import {
  type Alias,
  Composer,
  CST,
  type Document,
  type ErrorCode,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node,
  Parser,
  YAMLParseError,
} from 'yaml';
import { must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { InputBudget, LIMITS, LimitError, Quota, requireDepth } from '../../base/lib/limits.ts';
import { findUnclosed } from './find-unclosed.ts';

type YamlOptions = NonNullable<ConstructorParameters<typeof Composer>[0]>;

export interface ParsedYaml {
  readonly document: Document.Parsed;
  readonly lineCounter: LineCounter;
  /** What each alias stands for. `Alias.resolve` would search the whole document each time. */
  readonly targets: ReadonlyMap<Alias, Node | undefined>;
  /** The first error, with its position. It does not quote the line, which may hold a secret. */
  readonly problem: string | undefined;
}

/** What a value counts in the budget besides its text. */
const VALUE_SIZE = 32;

/**
 * Returns the first document. A second one is among its errors, and so is an expansion past the budget.
 * @throws LimitError
 */
export function parseYaml(
  text: string,
  options: YamlOptions = {},
  budget: InputBudget = new InputBudget(),
): ParsedYaml {
  const cleanText = cleanYaml(text);
  if (text.length > LIMITS.yamlValues) countTokens(cleanText);
  const lineCounter = new LineCounter();
  const composer = new Composer({ logLevel: 'error', ...options, uniqueKeys: false });
  const { tokens, limitError } = parseTokens(cleanText, lineCounter);
  const [first, second] = composer.compose(tokens, /* forceDoc */ true, text.length);
  const document = must(first, 'a document');
  const getLine = (offset: number): number => lineCounter.linePos(offset).line;
  const errorOffset = document.errors.reduce((least, { pos }) => Math.min(least, pos[0]), Infinity);
  // After a syntax error, each later line may seem nested in the one before it.
  if (limitError && (errorOffset === Infinity || getLine(errorOffset) >= (limitError.line ?? 0)))
    throw limitError;
  const start = errorOffset === Infinity ? undefined : findUnclosed(cleanText, errorOffset);
  if (start !== undefined && getLine(start) < getLine(errorOffset)) {
    const problem = `this ${cleanText[start]} is not closed, or a line after it is not indented`;
    document.errors.unshift(new YAMLParseError([start, start + 1], 'MISSING_CHAR', problem));
  }
  // After an error in the first document, a second one may be a mere consequence of it.
  if (second !== undefined && document.errors.length === 0)
    document.errors.push(
      new YAMLParseError([second.range[0], second.range[1]], 'MULTIPLE_DOCS', 'another document begins'),
    );
  const targets = checkTree(document, options, budget);
  const [error] = document.errors;
  const { line, col } = lineCounter.linePos(error?.pos[0] ?? 0);
  return {
    document,
    lineCounter,
    targets,
    problem: error && `${error.message} at line ${line}, column ${col}`,
  };
}

/** Undoes what copying from a web page or an old editor does to YAML. All offsets stay the same. */
export function cleanYaml(text: string): string {
  const lines = text.replace(/\r(?!\n)/g, '\n');
  const unfenced = /^\s*```/.test(lines) ? lines.replace(/^`(?=``)/gm, '#') : lines;
  if (!unfenced.includes('\u00a0')) return unfenced;
  let [result, previous, flowDepth, isInBlockScalar] = ['', '', 0, false];
  for (const token of new Lexer().lex(unfenced)) {
    if ([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR].includes(token)) continue;
    const type = CST.tokenType(token);
    // A no-break space between the words of a value is meant.
    const isValue = previous === ':' && flowDepth === 0;
    const isSyntax =
      !isInBlockScalar &&
      type === null &&
      /(?:^|\n *)(?:-|[\w.-]+:)?\u00a0|\u00a0$/.test(isValue ? token.replace(/^[\w.-]+:/, '?') : token);
    result += isSyntax ? token.replaceAll('\u00a0', ' ') : token;
    isInBlockScalar = type === 'block-scalar-header' || (isInBlockScalar && !previous.endsWith('\n'));
    flowDepth += Number(token === '{' || token === '[') - Number(token === '}' || token === ']');
    if (type !== 'space') previous = token;
  }
  return result;
}

/** Refuses a large text before it is parsed, which costs ten times as much. */
function countTokens(text: string): void {
  const tokens = new Quota(LIMITS.yamlTokens, 'words, signs and spaces');
  const values = new Quota(LIMITS.yamlValues, 'values');
  for (const token of new Lexer().lex(text)) {
    if (token !== CST.SCALAR) tokens.spend(1);
    // A colon shows that the scalar before it was a key.
    if (token === ':') values.spend(-1);
    else if (token === CST.SCALAR || /^["'*[{]/.test(token)) values.spend(1);
  }
}

/** Stops at a limit, and then returns the tokens so far. */
function parseTokens(text: string, lineCounter: LineCounter) {
  const parser = new Parser(lineCounter.addNewLine);
  const tokens: CST.Token[] = [];
  lineCounter.addNewLine(0);
  const limitError = catchError(LimitError, (): undefined => {
    for (const token of new Lexer().lex(text)) {
      tokens.push(...parser.next(token));
      const [open, line] = [parser.stack.at(-1), lineCounter.lineStarts.length];
      // The package recurses, and V8 can abort the process when it nearly runs out of stack.
      requireDepth(parser.stack.length, line);
      const isInMap =
        open?.type === 'block-map' || (open?.type === 'flow-collection' && open.start.source === '{');
      if (isInMap && open.items.length > LIMITS.yamlKeys)
        throw new LimitError(`more than ${LIMITS.yamlKeys} keys in one map`, line);
    }
  });
  return { tokens: [...tokens, ...parser.end()], limitError };
}

/** In one pass, finds repeated keys, binds each alias to its anchor, and charges the budget with all that it stands for. */
function checkTree(
  document: Document.Parsed,
  { uniqueKeys }: YamlOptions,
  { expansion }: InputBudget,
): ParsedYaml['targets'] {
  const targets = new Map<Alias, Node | undefined>();
  const aliases = new Quota(LIMITS.yamlAliases, 'anchors and aliases');
  const anchors = new Map<string, Node>();
  let offset = 0;
  const addError = (code: ErrorCode, message: string): void =>
    void document.errors.push(new YAMLParseError([offset, offset + 1], code, message));
  const visit = (node: unknown, depth: number, isCopy: boolean): void => {
    if (!isNode(node)) return;
    if (!isCopy) offset = node.range?.[0] ?? offset;
    requireDepth(depth);
    expansion.spend(VALUE_SIZE + (isScalar(node) ? (node.source?.length ?? 0) : 0));
    if (!isCopy && (isAlias(node) || node.anchor !== undefined)) aliases.spend(1);
    if (isAlias(node)) {
      if (!isCopy) {
        const target = anchors.get(node.source);
        if (target === undefined) addError('BAD_ALIAS', 'unknown anchor');
        targets.set(node, target);
      }
      visit(targets.get(node), depth, true);
      return;
    }
    if (node.anchor !== undefined && !isCopy) anchors.set(node.anchor, node);
    if (isSeq(node)) for (const item of node.items) visit(item, depth + 1, isCopy);
    if (!isMap(node)) return;
    const names = new Set<unknown>();
    for (const { key, value } of node.items) {
      visit(key, depth + 1, isCopy);
      if (isScalar(key) && !isCopy && uniqueKeys !== false) {
        if (names.has(key.value)) addError('DUPLICATE_KEY', 'Map keys must be unique');
        names.add(key.value);
      }
      visit(value, depth + 1, isCopy);
    }
  };
  try {
    visit(document.contents, 0, false);
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    addError('RESOURCE_EXHAUSTION', `the file is too large: ${error.message}`);
  }
  return targets;
}

/** Returns the value of a document from `parseYaml`, which has bounded its aliases. */
export function toValue(document: Document): unknown {
  return document.toJS({ maxAliasCount: -1 });
}
