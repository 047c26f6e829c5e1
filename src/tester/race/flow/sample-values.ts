/** Makes up values for a field. They are only guesses: the application says which it accepts. */
import type { Scalar, ScalarSchema } from './description.ts';
import { isSerial, toWords } from './known-values.ts';
import type { User } from './step.ts';

export const PASSWORD = /passw|^pass$|pwd/i;
export const EMAIL = /e-?mail(?:_?address)?$/i;
export const USERNAME = /^(?:user_?name|login|identifier|identity|handle|nick_?name)$/i;

/** The later ones are for an application that allows only short passwords, or no signs. */
export const PASSWORDS = ['Qv7#kestrel@42', 'Qv7#kes@4', 'Qv7kestrel42'] as const;

/** By default the simulated clock starts on 2020-01-01. */
const DATES: readonly (readonly [RegExp, string])[] = [
  [/birth|born|dob/, '1990-01-01'],
  [/end|until|\bto\b|out|expir|due/, '2020-02-05'],
  [/./, '2020-02-03'],
];
const TEXTS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:url|uri|link|website|image|avatar|photo)$/, 'https://example.com/image.png'],
  [/phone|mobile/, '+12025550123'],
  [/\b(?:decimal|price|amount|quantity|id)$/, '1'],
  [/currency$/, 'USD'],
  [/country(?: code)?$/, 'US'],
  [/colou?r$/, '#336699'],
];

/** For a field whose type nothing declares. */
const UNTYPED: readonly (readonly [RegExp, Scalar])[] = [
  [/^(?:is|has) |\b(?:done|completed|published|active|enabled|available|public|private|featured)$/, true],
  [/\b(?:stock|capacity|balance|inventory|limit|total)\b/, 100],
  [
    /\b(?:ids?|price|amount|quantity|qty|count|rating|score|stars|seats|guests|cost|position|duration|lat|lng|latitude|longitude)$/,
    1,
  ],
  [/\bage$/, 30],
  [/\byear$/, 2019],
  [/\brole$/, 'user'],
];

/** Whether a field of this name hardly ever has fields of its own. */
export function isPlainName(name: string): boolean {
  const words = toWords(name).join(' ');
  return (
    (/(?:name|title|description|text|content|body|bio|token|status|type|date|code)$/.test(words) ||
      [PASSWORD, EMAIL, ...[...UNTYPED, ...TEXTS].map(([pattern]) => pattern)].some((pattern) =>
        pattern.test(words),
      )) &&
    !/\bids$/.test(words)
  );
}

export function isListName(name: string): boolean {
  return /[^su]s$|list$/i.test(name);
}

/** Puts the user's own number before each sample that is one. */
export function personalize(samples: readonly Scalar[], { name }: User): readonly Scalar[] {
  const shift = (digit: string): string => `${(Number(digit) + Number.parseInt(name.charAt(0), 36)) % 10}`;
  return samples.flatMap((one) =>
    typeof one === 'string' && isSerial(one) ? [one.replace(/\d$/, shift), one] : one,
  );
}

export function createUser(name: string): User {
  return { name, email: `${name}@example.com`, username: `${name}tester`, password: PASSWORDS[0] };
}

/** Returns the values of a field that says who a user is, or none for any other field. */
export function listIdentities(
  name: string,
  { format, kind }: ScalarSchema,
  { email, username }: User,
): readonly Scalar[] {
  if (kind !== 'string') return [];
  if (format === 'email' || EMAIL.test(name)) return [email];
  return USERNAME.test(name) ? [username, email] : [];
}

/** @param number makes texts differ from those of other requests */
export function listSamples(
  name: string,
  { kind, examples, sample, format, isGuessed }: ScalarSchema,
  number: number,
): readonly Scalar[] {
  const words = toWords(name).join(' ');
  const pick = (table: typeof UNTYPED, text: string): readonly Scalar[] =>
    table.flatMap(([pattern, value]) => (pattern.test(text) ? [value] : [])).slice(0, 1);
  const given = sample === undefined ? [] : [sample];
  if (kind === 'boolean') return [...examples, true, false];
  if (kind === 'number') return [...examples, Math.max(1, Number(sample ?? 1)), ...given, 10, 2020];
  const [date = ''] = pick(DATES, `${words} `);
  const dates = format === 'date' ? [date] : [`${date}T12:00:00Z`, date];
  const isDate = format?.startsWith('date') ?? /\b(?:date|at|birthday|dob|deadline|time)\b/.test(words);
  const guessed = isDate ? dates : pick(TEXTS, format === undefined ? words : `${words} ${format}`);
  const letters = [...`${number}`].map((digit) => 'abcdefghij'[Number(digit)]).join('');
  // The last ones are for a description that has no type, or a wrong one.
  return [
    ...examples,
    ...(isGuessed ? pick(UNTYPED, words) : []),
    ...guessed,
    ...given,
    `${toWords(name).at(-1) ?? 'text'}${number}`,
    `Sample${letters}`,
    `A somewhat longer text, number ${number}`,
    1,
    true,
  ];
}
