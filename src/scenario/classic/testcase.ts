import { must } from '../../lib/assert.ts';
import type { Ratio } from '../../lib/ratio.ts';
import { NEVER, parseRatio } from '../../lib/ratio.ts';
import type { ScenarioMistake } from '../scenario-error.ts';
import { throwMistakes } from '../scenario-error.ts';
import type { ConfLine } from './read-lines.ts';
import { readConfLines } from './read-lines.ts';

/** The operation that a key-value testcase tests. */
export type CrudTest = 'create' | 'read' | 'update' | 'delete';

/** The settings of a classic `.conf` testcase. */
export interface ClassicTestcase {
  /** MAX_NNB: number of nodes. */
  readonly nodes: number;
  /** SINGLE_FAILURE: one node fails, not half of them. Membership scenario only. */
  readonly singleFailure: boolean;
  /** DROP_MSG: packets get lost for a while. Membership scenario only. */
  readonly dropMessages: boolean;
  /** MSG_DROP_PROB: share of lost packets. Membership scenario only. */
  readonly dropProbability: Ratio;
  /** CRUD_TEST: the key-value scenario; without it the membership scenario runs. */
  readonly crud: CrudTest | undefined;
  /** Settings that were accepted but have no effect, in words. */
  readonly remarks: readonly string[];
}

interface Field<T> {
  readonly fallback: T | undefined;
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
const FLAG: Field<boolean> = {
  fallback: false,
  allowed: '0 or 1',
  parse: (text) => (text === '0' ? false : text === '1' ? true : undefined),
};

/** All settings of a classic testcase, for checks, defaults and messages. */
const FIELDS = {
  MAX_NNB: {
    fallback: undefined,
    allowed: `a whole number from 1 to ${MAX_GROUP_SIZE}`,
    parse: (text) =>
      /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_GROUP_SIZE
        ? Number(text)
        : undefined,
  } satisfies Field<number>,
  SINGLE_FAILURE: FLAG,
  DROP_MSG: FLAG,
  MSG_DROP_PROB: {
    fallback: NEVER,
    allowed: 'a probability from 0 to 1 with at most six decimals',
    parse: parseRatio,
  } satisfies Field<Ratio>,
  CRUD_TEST: {
    fallback: undefined,
    allowed: Object.keys(CRUD_TESTS).join(', '),
    parse: (text) => (Object.hasOwn(CRUD_TESTS, text) ? CRUD_TESTS[text] : undefined),
  } satisfies Field<CrudTest>,
};

const NAMES = Object.keys(FIELDS).join(', ');
const MEMBERSHIP_ONLY = ['SINGLE_FAILURE', 'DROP_MSG', 'MSG_DROP_PROB'];

/**
 * Parses a classic testcase.
 * @throws ScenarioError with all errors, each with line, column and what is allowed
 */
export function parseClassic(text: string, file: string): ClassicTestcase {
  const confLines = readConfLines(text, file);
  const mistakes = [...confLines.mistakes];
  const lines = groupByName(confLines.lines, mistakes);
  const isAllRead = mistakes.length === 0;
  const crud = readField(lines, 'CRUD_TEST', FIELDS.CRUD_TEST, mistakes);
  const nodes = readField(lines, 'MAX_NNB', FIELDS.MAX_NNB, mistakes);
  const testcase = {
    singleFailure: readField(lines, 'SINGLE_FAILURE', FIELDS.SINGLE_FAILURE, mistakes) ?? false,
    dropMessages: readField(lines, 'DROP_MSG', FIELDS.DROP_MSG, mistakes) ?? false,
    dropProbability: readField(lines, 'MSG_DROP_PROB', FIELDS.MSG_DROP_PROB, mistakes) ?? NEVER,
    crud,
  };
  // Not reported if some line is invalid, since that line may have been meant as MAX_NNB.
  if (!lines.has('MAX_NNB') && isAllRead) {
    // The last line; a line feed at its end does not begin another one.
    const line = Math.max(1, text.split('\n').length - (text.endsWith('\n') ? 1 : 0));
    const { allowed } = FIELDS.MAX_NNB;
    mistakes.push({ place: { file, line, column: 1 }, problem: 'MAX_NNB is missing', allowed });
  }
  throwMistakes(mistakes);
  return { nodes: must(nodes, 'MAX_NNB'), ...testcase, remarks: listRemarks(testcase, lines) };
}

function listRemarks(
  { crud, dropMessages, dropProbability }: Omit<ClassicTestcase, 'nodes' | 'remarks'>,
  lines: ReadonlyMap<string, ConfLine>,
): readonly string[] {
  if (crud !== undefined)
    return MEMBERSHIP_ONLY.filter((name) => lines.has(name)).map(
      (name) => `${name} is ignored: with CRUD_TEST the key-value scenario runs`,
    );
  const losesNothing = dropMessages && dropProbability.numerator === 0;
  return losesNothing ? ['DROP_MSG loses nothing: MSG_DROP_PROB is 0, as it is if not given'] : [];
}

/** The line of each setting. Unknown and repeated names are added to `mistakes`. */
function groupByName(lines: readonly ConfLine[], mistakes: ScenarioMistake[]): ReadonlyMap<string, ConfLine> {
  const linesByName = new Map<string, ConfLine>();
  for (const line of lines) {
    const { name, namePlace: place } = line;
    const earlierLine = linesByName.get(name);
    if (!Object.hasOwn(FIELDS, name))
      mistakes.push({ place, problem: `unknown name ${name}`, allowed: NAMES });
    else if (earlierLine === undefined) linesByName.set(name, line);
    else {
      const problem = `${name} is given again (first in line ${earlierLine.namePlace.line})`;
      mistakes.push({ place, problem, allowed: 'each name once' });
    }
  }
  return linesByName;
}

function readField<T>(
  lines: ReadonlyMap<string, ConfLine>,
  name: string,
  field: Field<T>,
  mistakes: ScenarioMistake[],
): T | undefined {
  const line = lines.get(name);
  if (line === undefined) return field.fallback;
  const value = field.parse(line.value);
  if (value === undefined) {
    const problem = line.value === '' ? 'has no value' : `cannot be “${line.value}”`;
    mistakes.push({ place: line.valuePlace, problem: `${name} ${problem}`, allowed: field.allowed });
  }
  return value;
}
