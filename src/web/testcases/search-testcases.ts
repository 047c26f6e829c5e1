/** A bundled testcase, as listed in the search dialog. */
export interface TestcaseEntry {
  readonly file: string;
  /** A one-sentence description. */
  readonly title: string;
  /** The text of the `why` and `source` fields, which is searched but not displayed. */
  readonly background: string;
  /** Whether the testcase expects a check to fail. */
  readonly isMeantToFail: boolean;
}

/** The search dialog shows this next to a testcase that is meant to fail, so it can be searched for too. */
export const FAILURE_TAG = 'shows a failure';
/** Titles for the classic (`*.conf`) testcases, whose format has no title field. */
const CLASSIC_TITLES: Readonly<Record<string, string>> = {
  create: 'Creates succeed at all three replicas',
  delete: 'Deletes succeed, and one of a missing key fails',
  read: 'Reads while replicas crash, one and then two of three',
  update: 'Updates while replicas crash, one and then two of three',
  singlefailure: 'One node crashes, and all others notice',
  multifailure: 'Half of the nodes crash, and all others notice',
  msgdropsinglefailure: 'One node crashes while messages are lost',
};

/** The `title` field, with one group each for a double-quoted, a single-quoted and a plain value. */
const TITLE_FIELD = /^title: *(?:"([^"]*)"|'([^']*)'|(.*))$/m;
/** A `why` or `source` field, with its indented continuation lines. */
const BACKGROUND_FIELD = /^(?:why|source):(.*(?:\n .*)*)/gm;
/** An `expect` field that says `broken`, as in `expect: { register: broken }` or on a line below. */
const EXPECTS_FAILURE = /^expect:(.*broken|(\n[ #].*)*: *broken)/m;

/** Extracts what is searched from a testcase. Patterns spare the page's main script the YAML parser. */
export function createTestcaseEntry(file: string, text: string): TestcaseEntry {
  const name = file.replace(/^.*\//, '').replace(/\.(conf|yaml)$/, '');
  const [, doubleQuoted, singleQuoted, plain] = TITLE_FIELD.exec(text) ?? [];
  const declaredTitle = doubleQuoted || singleQuoted || plain || undefined;
  return {
    file,
    title: CLASSIC_TITLES[file.replace(/\.conf$/, '')] ?? declaredTitle ?? name.replaceAll('-', ' '),
    background: [...text.matchAll(BACKGROUND_FIELD)].map(([, value]) => value).join(' '),
    isMeantToFail: EXPECTS_FAILURE.test(text),
  };
}

/**
 * Returns the testcases that contain every word of `query`. Files whose path starts with the first word rank
 * first, and those that match only through `background` rank last.
 */
export function searchTestcases(entries: readonly TestcaseEntry[], query: string): readonly TestcaseEntry[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const getSearchText = ({ file, title, isMeantToFail }: TestcaseEntry): string =>
    `${file} ${title} ${isMeantToFail ? FAILURE_TAG : ''}`.toLowerCase();
  const hasAllWords = (text: string): boolean => words.every((word) => text.includes(word));
  const matches = entries.filter((entry) => hasAllWords(getSearchText(entry)));
  const backgroundMatches = entries.filter((entry) =>
    hasAllWords(`${getSearchText(entry)} ${entry.background.toLowerCase()}`),
  );
  const hasMatchingPrefix = ({ file }: TestcaseEntry): boolean =>
    words[0] !== undefined && file.startsWith(words[0]);
  return [...new Set([...matches.filter(hasMatchingPrefix), ...matches, ...backgroundMatches])];
}
