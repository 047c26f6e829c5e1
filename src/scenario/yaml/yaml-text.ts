import { LimitError } from '../../base/lib/limits.ts';
import type { LocatedContent } from '../fields/positions.ts';
import { type Diagnostic, type Place, ScenarioError, throwIfErrors } from '../scenario-error.ts';
import { ALLOWED_SIZE, convertYamlTree } from './convert-yaml-tree.ts';
import { type ParsedYaml, parseYaml } from './parse-yaml.ts';

const ALLOWED_FORM = 'one YAML 1.2 or JSON document';
const ALLOWED_PLACEHOLDER = `quotes around a text with a placeholder, as in '/{key}' or '\${peers}'`;

/** The "allowed" hint for specific error codes of the `yaml` package. */
const ALLOWED_BY_CODE: Readonly<Record<string, string>> = {
  DUPLICATE_KEY: 'each name once',
  TAG_RESOLVE_FAILED: 'values without tags',
  TAB_AS_INDENT: 'blanks as indentation',
  MULTIPLE_DOCS: 'one document a file',
  BAD_ALIAS: 'an anchor defined earlier',
  RESOURCE_EXHAUSTION: ALLOWED_SIZE,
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
  const { document, lineCounter, targets } = parseDocument(text, file);
  const getPlace = (offset: number): Place => {
    const { line, col } = lineCounter.linePos(offset);
    return { file, line: Math.max(1, line), column: Math.max(1, col) };
  };
  const fileStart: Place = { file, line: 1, column: 1 };
  const parserErrors = [...document.errors, ...document.warnings].sort((a, b) => a.pos[0] - b.pos[0]);
  // Errors after the first fatal one are probably its consequences, so they are dropped.
  const fatalIndex = parserErrors.findIndex(({ code }) => !RECOVERABLE_ERRORS.includes(code));
  const diagnostics = parserErrors
    .slice(0, fatalIndex === -1 ? parserErrors.length : fatalIndex + 1)
    .map(({ code, message, pos }) => ({
      place: getPlace(pos[0]),
      // The library's message names one of its options.
      problem:
        code === 'NON_STRING_KEY' ? 'a list or map stands for a name' : (message.split('\n')[0] ?? code),
      allowed: ALLOWED_BY_CODE[code] ?? (isAtPlaceholder(text, pos[0]) ? ALLOWED_PLACEHOLDER : ALLOWED_FORM),
    }));
  if (fatalIndex !== -1) throwIfErrors(diagnostics);
  const { contents } = document;
  if (contents === null) throw new ScenarioError(fileStart, 'the file is empty', ALLOWED_FORM);
  return { ...convertYamlTree(targets, contents, getPlace), diagnostics };
}

/** YAML takes the brace of an unquoted placeholder for the start of a map. */
function isAtPlaceholder(text: string, offset: number): boolean {
  const lineStart = text.lastIndexOf('\n', offset) + 1;
  const [line = ''] = text.slice(lineStart).split('\n', 1);
  return /\$\{\w|\{\w+\}/.test(line.replace(/'[^']*'|"[^"]*"/g, ''));
}

function parseDocument(text: string, file: string): ParsedYaml {
  try {
    // Plain YAML 1.2: keys are strings, and there are no `<<` merges or tags such as `!!binary`.
    return parseYaml(text, {
      stringKeys: true,
      resolveKnownTags: false,
      version: '1.2',
      schema: 'core',
      merge: false,
    });
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    throw new ScenarioError(
      { file, line: error.line ?? 1, column: 1 },
      `the file is too large: ${error.message}`,
      ALLOWED_SIZE,
    );
  }
}
