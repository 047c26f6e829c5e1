/** A bundled testcase, as the search lists it. */
export interface Example {
  readonly file: string;
  /** What it shows, in a sentence. */
  readonly title: string;
  /** Its `why` and `source`, which the search reads too. */
  readonly background: string;
  /** Whether it shows a failure on purpose. */
  readonly isMeantToFail: boolean;
}

/** Titles of the classic testcases, whose files have none. */
const CLASSIC_TITLES: Readonly<Record<string, string>> = {
  create: 'Creates succeed at all three replicas',
  delete: 'Deletes succeed, and one of a missing key fails',
  read: 'Reads while replicas crash, one and then two of three',
  update: 'Updates while replicas crash, one and then two of three',
  singlefailure: 'One node crashes, and all others notice',
  multifailure: 'Half of the nodes crash, and all others notice',
  msgdropsinglefailure: 'One node crashes while messages are lost',
};

export function createExample(file: string, text: string): Example {
  const name = file.replace(/^.*\//, '').replace(/\.(conf|yaml)$/, '');
  const title = /^title: *(?:"([^"]*)"|'([^']*)'|(.*))$/m.exec(text);
  return {
    file,
    title:
      CLASSIC_TITLES[file.replace(/\.conf$/, '')] ??
      title?.slice(1).find(Boolean) ??
      name.replaceAll('-', ' '),
    background: [...text.matchAll(/^(?:why|source):(.*(?:\n .*)*)/gm)].map(([, value]) => value).join(' '),
    isMeantToFail: /^expect:(.*broken|(\n[ #].*)*: *broken)/m.test(text),
  };
}

/**
 * Finds the examples that contain all typed words. First come those whose file name starts with the first word, last those
 * that match only with their background.
 */
export function findExamples(examples: readonly Example[], typed: string): readonly Example[] {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const textOf = ({ file, title, isMeantToFail }: Example): string =>
    `${file} ${title} ${isMeantToFail ? 'shows a failure' : ''}`.toLowerCase();
  const hasWords = (text: string): boolean => words.every((word) => text.includes(word));
  const matches = examples.filter((example) => hasWords(textOf(example)));
  const further = examples.filter((example) =>
    hasWords(`${textOf(example)} ${example.background.toLowerCase()}`),
  );
  const begins = ({ file }: Example): boolean => words[0] !== undefined && file.startsWith(words[0]);
  return [...new Set([...matches.filter(begins), ...matches, ...further])];
}
