import { Composer, type CST, type Document, LineCounter, Parser } from 'yaml';
import { type Diagnostic, type Place, ScenarioError, throwIfErrors } from '../scenario-error.ts';
import { convertYamlTree, MAX_DEPTH } from './convert-yaml-tree.ts';
import type { LocatedContent } from './positions.ts';

const ALLOWED_FORM = 'one YAML 1.2 or JSON document';

/** The "allowed" hint for specific error codes of the `yaml` package. */
const ALLOWED_BY_CODE: Readonly<Record<string, string>> = {
  DUPLICATE_KEY: 'each name once',
  TAG_RESOLVE_FAILED: 'values without tags',
  TAB_AS_INDENT: 'blanks as indentation',
  NON_STRING_KEY: 'plain names',
};

/** Errors after which the rest of the file is still parsed correctly. */
const RECOVERABLE_ERRORS = ['DUPLICATE_KEY', 'TAG_RESOLVE_FAILED'];

/** A parsed file, with any recoverable syntax errors. */
export interface YamlFile extends LocatedContent {
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Parses YAML or JSON into plain values with their source positions.
 * @throws ScenarioError if the file is empty or has an unrecoverable syntax error
 */
export function readYaml(text: string, file: string): YamlFile {
  const lineCounter = new LineCounter();
  const getPlace = (offset: number): Place => {
    const { line, col } = lineCounter.linePos(offset);
    return { file, line: Math.max(1, line), column: Math.max(1, col) };
  };
  const document = parseDocument(text, file, lineCounter);
  const fileStart: Place = { file, line: 1, column: 1 };
  if (document === undefined) throw new ScenarioError(fileStart, 'the file is empty', ALLOWED_FORM);
  const parserErrors = [...document.errors, ...document.warnings].sort((a, b) => a.pos[0] - b.pos[0]);
  // Errors after the first fatal one are probably its consequences, so they are dropped.
  const fatalIndex = parserErrors.findIndex(({ code }) => !RECOVERABLE_ERRORS.includes(code));
  const diagnostics = parserErrors
    .slice(0, fatalIndex === -1 ? parserErrors.length : fatalIndex + 1)
    .map(({ code, message, pos }) => ({
      place: getPlace(pos[0]),
      problem: message.split('\n')[0] ?? code,
      allowed: ALLOWED_BY_CODE[code] ?? ALLOWED_FORM,
    }));
  if (fatalIndex !== -1) throwIfErrors(diagnostics);
  const { contents } = document;
  if (contents === null) throw new ScenarioError(fileStart, 'the file is empty', ALLOWED_FORM);
  return { ...convertYamlTree(document, contents, getPlace), diagnostics };
}

/** Parses the text's only document. Throws a `ScenarioError` if it is nested too deeply or followed by another. */
function parseDocument(text: string, file: string, lineCounter: LineCounter): Document.Parsed | undefined {
  // Plain YAML 1.2: keys are strings, and there are no `<<` merges or tags such as `!!binary`.
  const composer = new Composer({
    lineCounter,
    stringKeys: true,
    logLevel: 'error',
    resolveKnownTags: false,
    version: '1.2',
    schema: 'core',
    merge: false,
  });
  const documents: Document.Parsed[] = [];
  for (const token of new Parser(lineCounter.addNewLine).parse(text)) {
    if (isTooDeep(token))
      throw new ScenarioError({ file, line: 1, column: 1 }, 'nested too deep', `at most ${MAX_DEPTH} levels`);
    documents.push(...composer.next(token));
  }
  const forceDocument = true; // An empty text still yields a document.
  documents.push(...composer.end(forceDocument, text.length));
  const [first, second] = documents;
  // After an error in the first document, a second one may be a mere consequence of it.
  if (second !== undefined && first?.errors.length === 0) {
    const { line, col: column } = lineCounter.linePos(second.range[0]);
    throw new ScenarioError({ file, line, column }, 'another document begins', 'one document a file');
  }
  return first;
}

/**
 * Checks the nesting depth iteratively. The `yaml` package recurses without a limit, and V8 can abort the
 * process when it nearly runs out of stack.
 */
function isTooDeep(token: CST.Token): boolean {
  let tokensAtDepth: readonly CST.Token[] = [token];
  for (let depth = 0; tokensAtDepth.length > 0; depth += 1) {
    // A generous bound of two tokens per level. `convertYamlTree` enforces the exact limit.
    if (depth > 2 * MAX_DEPTH) return true;
    tokensAtDepth = tokensAtDepth.flatMap(listChildren);
  }
  return false;
}

function listChildren(token: CST.Token): readonly CST.Token[] {
  if (token.type === 'document') return token.value === undefined ? [] : [token.value];
  if (!('items' in token)) return [];
  return token.items.flatMap((item: { readonly key?: CST.Token | null; readonly value?: CST.Token }) =>
    [item.key, item.value].filter((part) => part !== undefined && part !== null),
  );
}
