/** Turns the requests of the owner's script into the first steps of a draft, and repeats them as a second user. */

import { type Description, isObject, isScalar, isWriting } from './description.ts';
import { type Draft, hasSucceeded } from './draft.ts';
import { findOperation } from './flow-coverage.ts';
import { isIdentifier, isSerial, listLeaves } from './known-values.ts';
import type { Recorded } from './recorder.ts';
import { createUser, EMAIL, PASSWORD, USERNAME } from './sample-values.ts';
import { IMAGE, listReferences, Reference, type Step, TOKEN_HEADER, type User, type Value } from './step.ts';

export const MIN_TOKEN_LENGTH = 16;
const MAX_VARIED_FIELDS = 12;

/** Adds those that the application has accepted, each with the user who has sent it, or whose password it has. */
export function addGivenSteps(
  draft: Draft,
  { operations }: Description,
  all: readonly (Recorded | undefined)[],
): void {
  for (const [index, given] of all.entries()) {
    if (given === undefined) continue;
    const { method, segments, encoding, status, replyHeaders, text, data } = given;
    const operation = findOperation(
      operations.filter(({ path }) => path !== '/' || given.path === path),
      method,
      segments.join('/'),
    );
    const reply = { firstLine: '', status, headers: replyHeaders, body: text };
    const stranger = createUser(`user${new Set(draft.steps.map(({ user }) => user)).size + 1}`);
    const source: Step = {
      user: stranger,
      operation,
      method,
      target: [],
      bytes: '',
      reply,
      data: given,
      expression: `given[${index}]`,
    };
    if (!hasSucceeded({ ...source, operation: undefined, data })) continue;
    const fixed = `${draft.basePath}/${operation?.path}`.split('/');
    const target = given.path.includes('?')
      ? [new Reference(source, ['path'], given.path)]
      : segments.flatMap((part, at) =>
          at === 0
            ? []
            : [
                '/',
                fixed.includes(part) && /^[\w.-]*$/.test(part)
                  ? part
                  : new Reference(source, ['segments', at], part),
              ],
        );
    const body = toValue(source, given.fields, ['fields'], encoding === 'multipart');
    const sender = findSender(draft.steps, given);
    // Without a password, only a new token or cookie shows that a request is not from the previous anonymous user.
    const startsSession = all
      .slice(index + 1)
      .some((later) => later && !hasSameHeaders(later, given) && findOwner([{ ...source, data }], later));
    const user =
      findAccount(draft.steps, { ...source, body }, given, sender) ??
      (startsSession ? findOwner(draft.steps, given) : sender) ??
      stranger;
    const step: Step = {
      ...source,
      user,
      target,
      body,
      encoding,
      data,
      given: { ...given, index },
      expression: `given[${index}].data`,
    };
    draft.steps.push({ ...step, bytes: draft.encode(step) });
  }
}

function toValue(source: Step, data: unknown, keys: Reference['keys'], hasFiles: boolean): Value | undefined {
  if (isScalar(data)) return new Reference(source, keys, data);
  if (Array.isArray(data))
    return data
      .map((item, at) => toValue(source, item, [...keys, at], hasFiles))
      .filter((item) => item !== undefined);
  if (!isObject(data)) return undefined;
  if (hasFiles && keys.length > 1) return IMAGE;
  return new Map(
    Object.entries(data).flatMap(([key, member]) => {
      const value = toValue(source, member, [...keys, key], hasFiles);
      return value === undefined ? [] : [[key, value] as const];
    }),
  );
}

function hasSameHeaders(a: Recorded | undefined, b: Recorded): boolean {
  return JSON.stringify(a?.headers) === JSON.stringify(b.headers);
}

function findSender(steps: readonly Step[], given: Recorded): User | undefined {
  const same = steps.findLast((step) => !isAccountStep(step) && hasSameHeaders(step.given, given));
  return same?.user ?? findOwner(steps, given);
}

/** Returns the user who has got one of the request's tokens or cookies. Records how a token is sent. */
function findOwner(steps: readonly Step[], { headers }: Recorded): User | undefined {
  const sent = Object.entries(headers);
  for (const step of steps.toReversed()) {
    const issued = step.reply.headers.flatMap(([name, value]) =>
      name === 'set-cookie' || TOKEN_HEADER.test(name) ? value.split(';', 1) : [],
    );
    const isIssued = (text: string): boolean => issued.some((one) => text.split('; ').includes(one));
    for (const token of listLeaves(step).filter(({ value }) => `${value}`.length >= MIN_TOKEN_LENGTH))
      for (const [header, text] of sent) {
        const [prefix = '', rest] = text.split(`${token.value}`);
        if (rest !== '' || isIssued(text) || !/^(?:[\w-]+[ =])?$/.test(prefix)) continue;
        step.credential ??= { header, prefix, token };
        return step.user;
      }
    if (sent.some(([, text]) => isIssued(text))) return step.user;
  }
  return undefined;
}

/** Returns the user whom a sign-up or login names. */
function findAccount(
  steps: readonly Step[],
  step: Step,
  { path }: Recorded,
  sender: User | undefined,
): User | undefined {
  const fields = listReferences(step.body ?? []);
  const find = (pattern: RegExp): Reference | undefined => fields.find(({ name }) => pattern.test(name));
  const [password, email] = [find(PASSWORD), find(EMAIL)];
  // A user who is logged in may confirm a payment with the password.
  const others = sender?.origins ? [] : fields.filter(({ name }) => !PASSWORD.test(name));
  const username = find(USERNAME) ?? email ?? others.find(({ value }) => isSerial(value)) ?? others[0];
  if (step.method !== 'POST' || password === undefined || username === undefined) return undefined;
  const earlier = steps.findLast(
    (one) =>
      isAccountStep(one) &&
      one.user.password === `${password.value}` &&
      (one.given?.path === path
        ? one.user.username === username.value
        : listReferences(one.body ?? []).some(({ value }) => value === username.value)),
  );
  return earlier?.user ?? toUser(step.user.name, [email ?? username, username, password]);
}

function toUser(name: string, origins: readonly Reference[]): User {
  const [email = '', username = '', password = ''] = origins.map(({ value }) => `${value}`);
  return { name, email, username, password, origins };
}

/** Whether a given step is a sign-up or a login. */
export function isAccountStep({ user, body = [] }: Step): boolean {
  return user.origins !== undefined && listReferences(body).some(({ name }) => PASSWORD.test(name));
}

/**
 * Signs up a second user as the owner has signed up one, and repeats that one's other writes as far as they are accepted.
 * @param onAccount is called after the sign-up, and after a login
 */
export function addTwin(
  draft: Draft,
  signUp: Step,
  onAccount: (step: Step, original: Step) => void,
): User | undefined {
  const { origins = [] } = signUp.user;
  const twin = toUser(
    'twin',
    origins.map((one) => (PASSWORD.test(one.name) ? one : toVaried(one))),
  );
  const later = draft.steps.filter((step) => step.user === signUp.user && step !== signUp && isWriting(step));
  const copies = new Map<Step, Step>();
  const findOwn = (one: Reference): Reference | undefined =>
    one.keys[0] === 'segments' ||
    isIdentifier(one.name) ||
    isSerial(one.value) ||
    `${one.value}`.length >= MIN_TOKEN_LENGTH
      ? [...copies].reverse().flatMap(([original, copy]) => {
          const leaf = listLeaves(original).find(({ value }) => `${value}` === `${one.value}`);
          return listLeaves(copy).filter(({ keys }) => `${keys}` === `${leaf?.keys}`);
        })[0]
      : undefined;
  const repeat = (original: Step, varied: readonly Reference[]): boolean => {
    const change = (one: Reference): Reference =>
      PASSWORD.test(one.name)
        ? one
        : one.keys[0] === 'fields' && varied.some(({ value }) => value === one.value)
          ? toVaried(one)
          : (findOwn(one) ?? one);
    const { operation, method, encoding = 'json', body, credential } = original;
    const target = original.target.map((part) => (part instanceof Reference ? change(part) : part));
    const step = draft.probe({
      user: twin,
      operation,
      method,
      encoding,
      target,
      body: body && mapReferences(body, change),
    });
    if (!hasSucceeded({ ...step, operation: undefined })) return false;
    const token = listLeaves(step).find(({ keys }) => `${keys}` === `${credential?.token.keys}`);
    step.credential = credential && token && { ...credential, token };
    draft.steps.push(step);
    copies.set(original, step);
    if (isAccountStep(original)) onAccount(step, original);
    return true;
  };
  // Nothing says which fields must be unique, and which must keep their value, as a role must.
  const fields = listReferences(signUp.body ?? []).filter(({ name }) => !PASSWORD.test(name));
  const named = origins.slice(0, 2);
  const likely = [...named, ...fields.filter(({ value }) => isSerial(value))];
  const choices = [
    likely,
    named,
    ...fields
      .slice(0, MAX_VARIED_FIELDS)
      .flatMap((one) =>
        likely.includes(one) ? [likely.filter((other) => other !== one)] : [[...likely, one]],
      ),
    fields,
  ];
  // The sign-up may need the owner's headers, such as an API key. They come second, since a cookie would share a session.
  const inherited = {
    ...signUp,
    user: twin,
    operation: undefined,
    body: undefined,
    data: undefined,
    credential: undefined,
    reply: { ...signUp.reply, headers: [] },
  };
  for (const varied of choices)
    for (const start of Object.keys(signUp.given?.headers ?? {}).length > 0 ? [[], [inherited]] : [[]])
      if (draft.keepIf(() => draft.steps.push(...start) > 0 && repeat(signUp, varied))) {
        for (const step of later) repeat(step, varied);
        return twin;
      }
  return undefined;
}

function toVaried({ step, keys: [, ...inner], value }: Reference): Reference {
  const keys = ['varied', ...inner];
  const varied = keys.reduce((data, key) => Object(data)[key], step.data);
  return new Reference(step, keys, isScalar(varied) ? varied : value);
}

function mapReferences(value: Value, change: (reference: Reference) => Reference): Value {
  if (value instanceof Reference) return change(value);
  if (value instanceof Map)
    return new Map([...value].map(([key, member]) => [key, mapReferences(member, change)]));
  return Array.isArray(value) ? value.map((item) => mapReferences(item, change)) : value;
}
