/** Finds the values of earlier steps that may belong into a field: by links, by names, and last by types. */
import { SECRET_NAME } from '../../services/load/hide-secret.ts';
import { isObject, isScalar, type Operation, type Scalar, type ScalarSchema } from './description.ts';
import { listReferences, Reference, type Step, toPlain } from './step.ts';

const MAX_DEPTH = 4;
const MAX_MAILS = 3;
/** What the owner has put into a path comes right after an exact match in a response. */
const GIVEN_RANK = 3.5;
const ID = /^(?:id|pk|uuid|guid)s?$/;
const CARD_CODE = /cv[cv]/;
const WRAPPER = /^(?:data|item|result|row|doc|record|content|payload|body|response|list|create|add|new|all)$/;
const PERSON =
  /^(?:me|account|profile|register|registration|signup|login|signin|auth|authenticate|owner|author)$/;
export const SECRET =
  /(?:token|hash|otp|jwt|^refresh|^code|^key|^uid|(?:verification|confirmation|reset)_?code)$/i;

export interface Place {
  readonly operation: Operation;
  readonly name: string;
  /** The field or the segment of the path that comes before it. */
  readonly parent: string;
  readonly schema: ScalarSchema;
  readonly isInPath: boolean;
}

export function toWords(name: string): readonly string[] {
  return name.match(/[A-Z]+(?![a-z])|[A-Za-z][a-z]*/g)?.map((word) => word.toLowerCase()) ?? [];
}

/** Returns one form for `line-items` and `lineItem`. */
export function toNoun(name: string): string {
  const noun = toWords(name)
    .join('')
    .replace(/ies$/, 'y')
    .replace(/(?<=ss|x|ch|sh|tus)es$|(?<![su])s$/, '');
  return PERSON.test(noun) ? 'user' : noun;
}

/** Returns the noun of what lies at a path, or at some keys in its response. */
export function findNoun(path: string, keys: Reference['keys'] = []): string {
  const [segments = [], fields = []] = [path.split('/').filter((part) => !part.includes('{')), keys].map(
    (names) => names.map((name) => toNoun(`${name}`)).filter((noun) => noun !== ''),
  );
  return (
    fields.findLast((noun) => !WRAPPER.test(noun)) ??
    segments.findLast((noun) => !/^(?:create|add|new|list|all|update|edit|delete|remove)$/.test(noun)) ??
    ''
  );
}

export function isIdentifier(name: string): boolean {
  return ID.test(toWords(name).at(-1) ?? '');
}

/** Whether it looks like the number of a phone, a passport or an account, which no two users share. */
export function isSerial(value: Scalar): boolean {
  return /^(?!\d{4}-\d\d-\d\d$)[A-Z+(-]{0,5}\d[\d ().-]{4,}\d$/.test(`${value}`);
}

/** Of a list, the first item stands for all. */
export function listLeaves(step: Step, data = step.data, keys: Reference['keys'] = []): readonly Reference[] {
  if (isScalar(data)) return [new Reference(step, keys, data)];
  const members = Array.isArray(data)
    ? [...data.slice(0, 1).entries()]
    : Object.entries(isObject(data) ? data : {});
  return keys.length >= MAX_DEPTH
    ? []
    : members.flatMap(([key, member]) => listLeaves(step, member, [...keys, key]));
}

/** Returns the likeliest first, each value once. */
export function listKnownValues(steps: readonly Step[], place: Place): readonly (Reference | Scalar)[] {
  const gone = steps.flatMap(({ method, target, operation }) =>
    method === 'DELETE' && /\}\/?$/.test(operation?.path ?? '')
      ? (target.findLast((part) => part instanceof Reference) ?? [])
      : [],
  );
  const isGone = (leaf: Reference): boolean =>
    gone.some((other) => other.value === leaf.value && describe(other).noun === describe(leaf).noun);
  // An update may change a key that is no ID, such as a slug.
  const isOwn = (leaf: Reference): boolean =>
    describe(leaf).key === 'id' ? leaf.step.method === 'POST' : leaf.step.method !== 'GET';
  const ranked = steps
    .toReversed()
    .filter(({ isMailbox }) => !isMailbox)
    .flatMap((step) => [
      ...listLeaves(step).map((leaf) => ({ leaf, value: leaf })),
      // A response need not repeat the name that was given.
      ...listLeaves(step, place.isInPath && step.body ? toPlain(step.body, () => null) : null).map(
        (leaf) => ({
          leaf,
          value: leaf.value,
        }),
      ),
    ])
    .map((known) => ({ ...known, rank: rank(known.leaf, place) }))
    .concat(listGivenSegments(steps, place).map((leaf) => ({ leaf, value: leaf, rank: GIVEN_RANK })))
    .filter((known) => known.rank > 0 && !isGone(known.leaf))
    .sort((a, b) => b.rank - a.rank || Number(isOwn(b.leaf)) - Number(isOwn(a.leaf)));
  return ranked
    .filter(({ leaf }, index) => ranked.findIndex((other) => other.leaf.value === leaf.value) === index)
    .map(({ value }) => value);
}

/** Returns what the owner's script has sent for this parameter in other paths. A bare `id` means another thing in each. */
function listGivenSegments(steps: readonly Step[], { name, isInPath }: Place): readonly Reference[] {
  if (!isInPath || ID.test(name)) return [];
  return steps.flatMap(({ given, operation, target }) => {
    const names = (given && operation?.parameters.path.map((one) => one.name)) ?? [];
    const segments = target
      .filter((part) => part instanceof Reference)
      .filter(({ keys }) => keys[0] === 'segments');
    return segments.length === names.length ? (segments[names.indexOf(name)] ?? []) : [];
  });
}

/** Returns what the owner's script has last sent in a field of this name. */
export function listGivenValues(steps: readonly Step[], name: string): readonly (Reference | Scalar)[] {
  const uses = steps.filter(({ body }) => body instanceof Map && typeof body.get(name) === 'number').length;
  const isAmount =
    !isIdentifier(name) &&
    ![SECRET, SECRET_NAME, CARD_CODE].some((pattern) => pattern.test(toWords(name).join('_')));
  const last = steps
    .map(({ given, body }) =>
      listReferences((given && body) ?? []).find((one) => toNoun(one.name) === toNoun(name)),
    )
    .findLast((one) => one !== undefined);
  if (last === undefined) return [];
  // With more than half of what is left of a deposit, two requests at once overdraw it.
  return isAmount && typeof last.value === 'number' && !isSerial(last.value)
    ? [Math.floor(last.value / 2 ** (uses + 1)) + 1, last]
    : [last];
}

/** `post_id`, and `id` below `posts`, both have the noun `post` and the key `id`. */
function splitName(name: string, outerNoun: string): { readonly noun: string; readonly key: string } {
  const words = toWords(name);
  return {
    noun: words.length > 1 ? toNoun(words.slice(0, -1).join(' ')) : outerNoun,
    key: (words.at(-1) ?? 'id').replace(ID, 'id'),
  };
}

function describe({ step, keys }: Reference): ReturnType<typeof splitName> {
  return splitName(`${keys.at(-1) ?? ''}`, findNoun(step.operation?.path ?? '', keys.slice(0, -1)));
}

function rank(leaf: Reference, { operation, name, parent, schema, isInPath }: Place): number {
  const { step, keys, value } = leaf;
  if (
    step.operation?.links.some(
      (link) => link.to === operation.id && link.parameter === name && `${link.keys}` === `${keys}`,
    )
  )
    return 5;
  if (typeof value === 'boolean' || value === '' || schema.kind === 'boolean') return 0;
  const [found, wanted] = [describe(leaf), splitName(name, findNoun(parent))];
  const isSameName = `${toWords(`${keys.at(-1)}`)}` === `${toWords(name)}`;
  const fits = isInPath || schema.isGuessed === true || schema.kind === typeof value;
  // Any other field is the content of its request, unless it is named for what it refers to.
  if (found.key === 'id' && found.noun === toNoun(name) && fits) return 3;
  // The owner's records may have other keys than IDs, as `accountNumber` is for `toAccountNumber`.
  if (
    step.user.origins &&
    found.key !== 'id' &&
    toNoun(name).endsWith(toNoun(`${found.noun} ${found.key}`)) &&
    fits
  )
    return 4;
  if (!isInPath && wanted.key !== 'id' && !SECRET.test(name)) return 0;
  if (found.key === wanted.key && found.noun === wanted.noun) return 4;
  if (isSameName && (wanted.key !== 'id' || toWords(name).length > 1)) return 3;
  if (found.key === wanted.key && (found.noun.endsWith(wanted.noun) || wanted.noun.endsWith(found.noun)))
    return 2;
  return Number(found.key === wanted.key && fits);
}

/** Returns the parts of the latest mails that may be the secret for a field. */
export function listMailSecrets(mailbox: Step, name: string): readonly Reference[] {
  const named = new RegExp(`[?&]${name.replaceAll(/\W/g, '.')}=([^&#]+)`);
  return listMailParts(mailbox, [
    ['links', named],
    ['links', /[=/]([\w.~-]{20,})(?=&|\/?$)/],
    ['text', /([\w-][\w.-]{30,}[\w-])/],
    ['html', />\s*([\w.-]{20,}|\d{4,8})\s*</],
    ['text', /\b(\d{6})\b/],
  ]);
}

/** Returns the first match in each of the latest mails, the newest first. */
export function listMailParts(
  mailbox: Step,
  patterns: readonly (readonly [field: string, RegExp])[],
): readonly Reference[] {
  const mails = [
    ...(mailbox.data as readonly Readonly<Record<string, string | readonly string[]>>[]).entries(),
  ];
  return mails
    .slice(-MAX_MAILS)
    .reverse()
    .flatMap(([index, mail]) =>
      patterns
        .flatMap(([field, pattern]) =>
          [mail[field] ?? ''].flat().flatMap((text, item) => {
            const [, value] = pattern.exec(text) ?? [];
            return value
              ? [
                  new Reference(
                    mailbox,
                    field === 'links' ? [index, field, item] : [index, field],
                    value,
                    pattern,
                  ),
                ]
              : [];
          }),
        )
        .slice(0, 1),
    );
}
