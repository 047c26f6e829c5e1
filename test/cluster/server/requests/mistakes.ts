/** The mistakes that clients make, by kind. CI tries the first variant of each kind, and the soak tries all. */
import { IS_SOAK } from '../../../soak.ts';

export type Mistakes<Value> = Readonly<Record<string, readonly Value[]>>;
export type Fields = Readonly<Record<string, unknown>>;
/** Leads to a field of nested objects and lists. */
export type FieldPath = readonly string[];

export const TOKENS = { full: 'for-writing', readOnly: 'for-reading' } as const;

export interface GeneratedRequest<Content> {
  readonly route: string;
  /** The parameter, header or field that has the mistake. */
  readonly part: string;
  readonly kind: string;
  readonly isWrite: boolean;
  /** `accepted`: the status of the valid request. `answered`: any status below 500. */
  readonly expected: number | 'accepted' | 'answered';
  /** `$token` in it stands for the token of the lock `a`, and `$id` for a new Idempotency-Key. */
  readonly content: Content;
}

const LONG = 'k'.repeat(5_000);

export const BAD_ESCAPES: Mistakes<string> = {
  'not UTF-8': ['caf%E9', '%F0%9F', '%ED%A0%BD', '%EF%BF%BD%FF'],
};
/** No number, switch or level is written like this. */
export const BAD_WORDS: Mistakes<string> = {
  word: ['maybe', 'null', '5s', 'QUORUM', 'constructor', '%EF%BC%91%F0%9F%91%8D', '50%'],
  empty: [''],
  'out of range': ['-5000', '-1', '1.5', '99999999999999999999'],
};
export const ODD_TEXTS: Mistakes<string> = {
  empty: [''],
  long: [LONG, 'k'.repeat(1_024)],
  'odd text': [
    '%F0%9F%91%8D%0A',
    'True',
    '50%',
    '%00',
    '%EF%BB%BFa',
    '%EF%BF%BD',
    '__proto__',
    '*',
    '"',
    'é',
    'éé%41',
  ],
};
export const ODD_PATHS: Mistakes<string> = {
  'URL syntax': ['x\\y', 'x/./y', '..', '%2E%2E/a', 'a#b', 'a+b', 'a&b', 'a/', '/a'],
};
export const JSON_MISTAKES: Mistakes<unknown> = {
  missing: [undefined, null],
  'wrong type': [['a'], true, '1', {}, []],
  'out of range': [-1, 0, 1.5, 1e21],
  'odd text': ['\ud83d', '', '👍\n', '__proto__'],
  long: [LONG],
};
export const NOT_JSON: Mistakes<string> = {
  'not JSON': ['👍 thanks', 'Good job 🎉 see you all on Monday', 'True', "{'a': 1}", '1,2', '{"value":'],
};
export const PROTO_TEXTS: Mistakes<string> = {
  ...NOT_JSON,
  empty: [''],
  long: ['é'.repeat(50_000), LONG, `${'['.repeat(20_000)}${']'.repeat(20_000)}`],
  'odd text': ['\ud83d', '50%', 'a\n', '\0', 'null', '1e999', '__proto__'],
};
export const PROTO_NUMBERS: Mistakes<number> = { missing: [0], 'out of range': [-1, 2 ** 31, 2 ** 53] };
export const BAD_TOKENS: Mistakes<string | undefined> = {
  'wrong token': ['wrong', undefined, '', `${TOKENS.full}x`],
};

export function listVariants<Value>(mistakes: Mistakes<Value>): readonly (readonly [kind: string, Value])[] {
  return Object.entries(mistakes).flatMap(([kind, variants]) =>
    variants.slice(0, IS_SOAK ? undefined : 1).map((variant) => [kind, variant] as const),
  );
}

/** Returns a copy of `root` with one field set. */
export function withField<Root>(root: Root, [name, ...rest]: FieldPath, value: unknown): Root {
  if (name === undefined) return value as Root;
  const copy = structuredClone(root ?? (/^\d$/.test(name) ? [] : {})) as Record<string, unknown>;
  copy[name] = withField(copy[name], rest, value);
  return copy as Root;
}
