/** A bundled testcase, as listed in the search dialog. */
export interface Example {
  readonly file: string;
  /** A one-sentence description. */
  readonly title: string;
  /** The text of the `why` and `source` fields, which is searched but not displayed. */
  readonly background: string;
  /** Whether the testcase expects a check to fail. */
  readonly isMeantToFail: boolean;
}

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
/** An `expect` field that says `broken`, on its own line or on an indented line below. */
const EXPECTS_FAILURE = /^expect:(.*broken|(\n[ #].*)*: *broken)/m;

/**
 * Extracts the search metadata from a testcase file. It uses regular expressions instead of parsing the YAML.
 */
export function createExample(file: string, text: string): Example {
  const name = file.replace(/^.*\//, '').replace(/\.(conf|yaml)$/, '');
  const titleMatch = TITLE_FIELD.exec(text);
  return {
    file,
    title:
      CLASSIC_TITLES[file.replace(/\.conf$/, '')] ??
      titleMatch?.slice(1).find(Boolean) ??
      name.replaceAll('-', ' '),
    background: [...text.matchAll(BACKGROUND_FIELD)].map(([, value]) => value).join(' '),
    isMeantToFail: EXPECTS_FAILURE.test(text),
  };
}

/**
 * Returns the examples that contain every word of `query`. Files whose path starts with the first word rank
 * first, and examples that match only through `background` rank last.
 */
export function findExamples(examples: readonly Example[], query: string): readonly Example[] {
  const terms = query.toLowerCase().split(/\s+/).filter(Boolean);
  const getSearchText = ({ file, title, isMeantToFail }: Example): string =>
    `${file} ${title} ${isMeantToFail ? 'shows a failure' : ''}`.toLowerCase();
  const hasAllTerms = (text: string): boolean => terms.every((word) => text.includes(word));
  const matches = examples.filter((example) => hasAllTerms(getSearchText(example)));
  const backgroundMatches = examples.filter((example) =>
    hasAllTerms(`${getSearchText(example)} ${example.background.toLowerCase()}`),
  );
  const hasMatchingPrefix = ({ file }: Example): boolean =>
    terms[0] !== undefined && file.startsWith(terms[0]);
  return [...new Set([...matches.filter(hasMatchingPrefix), ...matches, ...backgroundMatches])];
}
