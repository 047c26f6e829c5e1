import { must } from '../../../base/lib/assert.ts';
import { NEVER, parseRatio, type Ratio } from '../../../base/lib/ratio.ts';
import { findSimilarName } from '../../../base/lib/similar-name.ts';
import { type Diagnostic, throwIfErrors } from '../../../scenario/scenario-error.ts';
import { CLASSIC } from '../../node/profiles.ts';
import type { DetectorName } from '../../node/settings.ts';
import { type ConfLine, readConfLines } from './read-lines.ts';

/** The operation that a key-value testcase tests. */
export type CrudTest = 'create' | 'read' | 'update' | 'delete';

/** The settings of a classic `.conf` testcase. */
export interface ClassicTestcase {
  /** MAX_NNB: the number of nodes. */
  readonly nodeCount: number;
  /** SINGLE_FAILURE: crash one node instead of half of them. Membership test only. */
  readonly singleFailure: boolean;
  /** DROP_MSG: drop packets for a while. Membership test only. */
  readonly dropMessages: boolean;
  /** MSG_DROP_PROB: the fraction of packets to drop. Membership test only. */
  readonly dropProbability: Ratio;
  /** CRUD_TEST: which key-value test to run. If undefined, the membership test runs. */
  readonly crud: CrudTest | undefined;
  /** Only `--set` chooses one. Otherwise it follows from the number of nodes. */
  readonly detector?: DetectorName | undefined;
  /** Warnings for the user about settings that were accepted but have no effect. */
  readonly warnings: readonly string[];
}

/** How to parse one setting. `parse` returns undefined for invalid text; `allowed` describes valid text in errors. */
interface ConfField<T> {
  readonly allowed: string;
  readonly parse: (text: string) => T | undefined;
}

export const MAX_GROUP_SIZE = 10_000;
const CRUD_TESTS: Readonly<Record<string, CrudTest>> = {
  CREATE: 'create',
  READ: 'read',
  UPDATE: 'update',
  DELETE: 'delete',
};
const BOOLEAN_FIELD: ConfField<boolean> = {
  allowed: '0 or 1',
  parse: (text) => (text === '0' || text === '1' ? text === '1' : undefined),
};

/** The settings that a classic testcase may contain. */
const FIELDS = {
  MAX_NNB: {
    allowed: `a whole number from 1 to ${MAX_GROUP_SIZE}`,
    parse: (text) => {
      const count = Number(text);
      return /^\d{1,5}$/.test(text) && count >= 1 && count <= MAX_GROUP_SIZE ? count : undefined;
    },
  } satisfies ConfField<number>,
  SINGLE_FAILURE: BOOLEAN_FIELD,
  DROP_MSG: BOOLEAN_FIELD,
  MSG_DROP_PROB: {
    allowed: 'a probability from 0 to 1 with at most six decimals',
    parse: parseRatio,
  } satisfies ConfField<Ratio>,
  CRUD_TEST: {
    allowed: Object.keys(CRUD_TESTS).join(', '),
    parse: (text) => (Object.hasOwn(CRUD_TESTS, text) ? CRUD_TESTS[text] : undefined),
  } satisfies ConfField<CrudTest>,
};

type FieldName = keyof typeof FIELDS;
type FieldValue<Name extends FieldName> = ReturnType<(typeof FIELDS)[Name]['parse']>;

const FIELD_NAMES = Object.keys(FIELDS).join(', ');
const MEMBERSHIP_ONLY = ['SINGLE_FAILURE', 'DROP_MSG', 'MSG_DROP_PROB'];

/** The course's names for what `--set` changes. */
const SETTINGS_BY_CONF_NAME = new Map([
  ['TFAIL', 'suspectAfterTicks'],
  ['TREMOVE', 'removeAfterTicks'],
  ['TGOSSIP', 'gossipIntervalTicks'],
  ['FANOUT', 'gossipFanout'],
  ['MAX_NNB', 'nodes'],
  ['MSG_DROP_PROB', 'loss'],
]);

/** Returns the name for `--set` that stands for one such as `TFAIL` or `GOSSIP_FANOUT`. */
export function findSettingOfConfName(name: string): string | undefined {
  return (
    SETTINGS_BY_CONF_NAME.get(name.toUpperCase()) ??
    findSimilarName(name, ['loss', ...Object.keys(CLASSIC)], 0)
  );
}

function formatSetAdvice({ name, value }: ConfLine): string {
  const setting = findSettingOfConfName(name);
  if (setting === undefined) return '';
  return `; remove the line, and run with --set ${setting}=${/^[\w.]+$/.test(value) ? value : 'VALUE'}`;
}

/**
 * Parses a classic testcase: a `.conf` file in the format of the course project that the store grew out of.
 * @throws ScenarioError listing every error with its position and the allowed values
 */
export function parseClassic(text: string, file: string): ClassicTestcase {
  const confLines = readConfLines(text, file);
  const diagnostics = [...confLines.diagnostics];
  const lines = indexByName(confLines.lines, diagnostics);
  const areLinesValid = diagnostics.length === 0;
  const read = <Name extends FieldName>(name: Name) =>
    parseField(lines.get(name), FIELDS[name], diagnostics) as FieldValue<Name>;
  const crud = read('CRUD_TEST');
  const nodeCount = read('MAX_NNB');
  const testcase = {
    singleFailure: read('SINGLE_FAILURE') ?? false,
    dropMessages: read('DROP_MSG') ?? false,
    dropProbability: read('MSG_DROP_PROB') ?? NEVER,
    crud,
  };
  const dropLine = lines.get('DROP_MSG');
  if (crud !== undefined && testcase.dropMessages && dropLine !== undefined)
    diagnostics.push({
      place: dropLine.valuePlace,
      problem: 'DROP_MSG cannot be 1 with CRUD_TEST, whose points count on every reply',
      allowed: '0; to lose messages, run with --loss 0.1',
    });
  // Skip this error if any line is malformed, since that line may be a misspelled MAX_NNB.
  if (!lines.has('MAX_NNB') && areLinesValid) {
    // Point at the last line. A trailing newline does not start another line.
    const lastLine = Math.max(1, text.replace(/\r?\n$|\r$/, '').split(/\r\n?|\n/).length);
    const { allowed } = FIELDS.MAX_NNB;
    diagnostics.push({ place: { file, line: lastLine, column: 1 }, problem: 'MAX_NNB is missing', allowed });
  }
  throwIfErrors(diagnostics);
  return { nodeCount: must(nodeCount, 'MAX_NNB'), ...testcase, warnings: listWarnings(testcase, lines) };
}

function listWarnings(
  { crud, dropMessages, dropProbability }: Omit<ClassicTestcase, 'nodeCount' | 'warnings'>,
  lines: ReadonlyMap<string, ConfLine>,
): readonly string[] {
  if (crud !== undefined)
    return MEMBERSHIP_ONLY.filter((name) => lines.has(name)).map(
      (name) =>
        `${name} is ignored: with CRUD_TEST the key-value scenario runs${name === 'SINGLE_FAILURE' ? '' : '; --loss P makes it lose messages'}`,
    );
  const losesNothing = dropMessages && dropProbability.numerator === 0;
  return losesNothing ? ['DROP_MSG has no effect, because MSG_DROP_PROB is 0 or missing'] : [];
}

/** Indexes the lines by setting name. Reports unknown and duplicate names in `diagnostics`. */
function indexByName(lines: readonly ConfLine[], diagnostics: Diagnostic[]): ReadonlyMap<string, ConfLine> {
  const linesByName = new Map<string, ConfLine>();
  for (const line of lines) {
    const { name, namePlace: place } = line;
    const earlierLine = linesByName.get(name);
    if (!Object.hasOwn(FIELDS, name))
      diagnostics.push({
        place,
        problem: `unknown name ${name}`,
        allowed: FIELD_NAMES + formatSetAdvice(line),
      });
    else if (earlierLine === undefined) linesByName.set(name, line);
    else {
      const problem = `${name} is given again (first in line ${earlierLine.namePlace.line})`;
      diagnostics.push({ place, problem, allowed: 'each name once' });
    }
  }
  return linesByName;
}

/** Returns undefined if the line is absent or invalid, and reports the latter in `diagnostics`. */
function parseField(line: ConfLine | undefined, field: ConfField<unknown>, diagnostics: Diagnostic[]) {
  if (line === undefined) return undefined;
  const value = field.parse(line.value);
  if (value === undefined) {
    const problem = line.value === '' ? 'has no value' : `cannot be “${line.value}”`;
    diagnostics.push({ place: line.valuePlace, problem: `${line.name} ${problem}`, allowed: field.allowed });
  }
  return value;
}
