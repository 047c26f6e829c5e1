/** Fills in one operation for one user, and changes that after each refusal. */

import type { Complaints } from './complaints.ts';
import type { Encoding, Field, Operation, ScalarSchema, Schema } from './description.ts';
import type { Draft } from './draft.ts';
import { collectHeaders } from './encode-request.ts';
import {
  findNoun,
  isIdentifier,
  isSerial,
  listGivenValues,
  listKnownValues,
  listMailSecrets,
  SECRET,
  toWords,
} from './known-values.ts';
import { GUESSED, isGuess, learnInput, listFieldNames } from './learn-input.ts';
import {
  createUser,
  isListName,
  listIdentities,
  listSamples,
  PASSWORD,
  PASSWORDS,
  personalize,
  USERNAME,
} from './sample-values.ts';
import {
  encodeText,
  IMAGE,
  Reference,
  type Request,
  toOrigin,
  toPlain,
  type User,
  type Value,
  type Values,
} from './step.ts';
import { applyStyles } from './styles.ts';

const NEW_PASSWORD = /new/i;
/** An optional field is left out once it is refused, but one of an unknown type first gets this many other values. */
const GUESSES = 4;

export class Attempt {
  /** Which of the known values the references take. */
  choice = 0;
  /** Whether optional fields are left out. */
  isMinimal = false;
  /** The hook wraps a body, which an application can notice. */
  isWatched: boolean;
  /** In place of that of the operation. */
  encoding: Encoding | undefined;
  /** A field that is sent with another schema, or without one is left out. */
  override: { readonly name: string; readonly schema?: Schema } | undefined;
  readonly #draft: Draft;
  readonly #operation: Operation;
  readonly #user: User;
  /** Whether it is a sign-up or login, in which the user must not pose as another. */
  readonly #isPersonal: boolean;
  /** By the names of fields: how often a response has named each, and the values that it has asked for. */
  readonly #refusalCounts = new Map<string, number>();
  readonly #choices = new Map<string, readonly Value[]>();
  readonly #demanded = new Set<string>();
  readonly #sent = new Map<string, unknown>();
  /** Set if the description has no body, and a response has asked for an upload. */
  #sendsImage = false;
  /** Set once an empty body has been refused unread, as by `if not data` in Python. */
  #avoidsEmpty = false;

  constructor(draft: Draft, operation: Operation, user: User, isPersonal = false) {
    this.#draft = draft;
    this.#operation = operation;
    this.#user = user;
    this.#isPersonal = isPersonal;
    this.isWatched = operation.isUndescribed === true;
  }

  toRequest(): Request {
    const operation = this.#operation;
    const { method, path, parameters, mediaType, basePath = this.#draft.basePath } = operation;
    const fill = (fields: readonly Field[]): Values =>
      applyStyles(
        this.#fillObject(
          fields.filter(({ name, isRequired }) => isRequired || this.#demanded.has(name)),
          path,
        ),
        fields,
      );
    const toPart = (value: Value): string | Reference =>
      value instanceof Reference ? value : encodeText(value);
    this.#sent.clear();
    const segments = `${basePath}${path}`.split(/\{([^{}]+)\}/).flatMap((part, index) => {
      if (index % 2 === 0) return part.replaceAll(/[^\w/.:@~-]+/g, encodeText);
      const { schema = GUESSED, style } = parameters.path.find(({ name }) => name === part) ?? {};
      const parent = path.slice(0, path.indexOf(`{${part}}`));
      const [value = 1] = this.#listValues(part, 'examples' in schema ? schema : GUESSED, parent, true);
      return [typeof style === 'object' ? style.prefix : '', toPart(value)];
    });
    const query = [...fill(parameters.query)].flatMap(([name, value], index) => [
      `${index === 0 ? '?' : '&'}${encodeText(name)}=`,
      toPart(value),
    ]);
    // A description may list the header of a token as a parameter, and a made-up value must not replace the real one.
    const held = collectHeaders(this.#draft.steps.filter(({ user }) => user === this.#user));
    const headers = new Map(
      [...fill(parameters.header.filter(({ name }) => !held.has(name.toLowerCase())))].map(
        ([name, value]) => [
          name,
          typeof value === 'string' ? value.replaceAll(/[^ -~]/g, '') : toPart(value),
        ],
      ),
    );
    const cookies = [...fill(parameters.cookie)].map((pair) =>
      pair.map((part) => encodeText(toPlain(part))).join('='),
    );
    if (cookies.length > 0) headers.set('cookie', cookies.join('; '));
    const encoding = this.#sendsImage ? 'multipart' : (this.encoding ?? operation.encoding);
    if (mediaType !== undefined && encoding === 'json') headers.set('content-type', mediaType);
    const body = this.#fillBody(encoding);
    return {
      user: this.#user,
      operation,
      method,
      target: [...segments, ...query],
      headers,
      body,
      encoding,
      isWatched: this.isWatched,
    };
  }

  /** Returns `learned` if the operation has got new fields, and `changed` if the response has named any that were sent. */
  repair(complaints: Complaints): 'learned' | 'changed' | undefined {
    const { demanded, mentions, listChoices } = complaints;
    const missing = demanded.filter((name) => !this.#sent.has(name) && !this.#demanded.has(name));
    for (const name of demanded) this.#demanded.add(name);
    if (learnInput(this.#operation, complaints, this.#findCreation()?.body)) return 'learned';
    const named = [...this.#sent].filter(([name, value]) => mentions(name, value));
    for (const [name, value] of named) {
      const choices = listChoices(name, value).filter((choice) => !this.#choices.get(name)?.includes(choice));
      if (choices.length > 0) this.#choices.set(name, [...choices, ...(this.#choices.get(name) ?? [])]);
      this.#refusalCounts.set(name, choices.length > 0 ? 0 : (this.#refusalCounts.get(name) ?? 0) + 1);
    }
    this.#sendsImage ||= this.#sent.size === 0 && mentions('multipart');
    const isUnread = complaints.isRefusal && this.#operation.isUndescribed === true && this.#sent.size === 0;
    this.#avoidsEmpty ||= isUnread;
    return named.length + missing.length > 0 || this.#sendsImage || isUnread ? 'changed' : undefined;
  }

  /** For a refusal that names nothing, such as one of a duplicate: takes the next value of each field that passes a test. */
  vary(test: (name: string) => boolean): void {
    for (const name of [...this.#sent.keys()].filter(test))
      this.#refusalCounts.set(name, (this.#refusalCounts.get(name) ?? 0) + 1);
  }

  #findCreation(): Operation | undefined {
    const { method, path } = this.#operation;
    if (method !== 'PUT' && method !== 'PATCH') return undefined;
    return this.#draft.steps.find(
      ({ operation }) => operation?.method === 'POST' && findNoun(operation.path) === findNoun(path),
    )?.operation;
  }

  #fillBody(encoding: Encoding): Value | undefined {
    const { body, path } = this.#operation;
    if (this.#sendsImage) return new Map([['file', IMAGE]]);
    const value = body && this.#fill('', body, path);
    if (this.#avoidsEmpty && value instanceof Map && value.size === 0) return new Map([['name', 'Sample']]);
    return encoding === 'form' && value instanceof Map && body?.kind === 'object'
      ? applyStyles(value, body.fields)
      : value;
  }

  #fillObject(fields: readonly Field[], parent: string): Values {
    // With no field at all, a request would do nothing.
    const kept = fields.some(({ isRequired }) => isRequired)
      ? undefined
      : fields.find(({ name, schema }) => !isIdentifier(name) && schema.kind !== 'list');
    return new Map(
      fields.flatMap((field) => {
        const { name, isRequired } = field;
        const { schema } = this.override?.name === name ? this.override : field;
        if (schema === undefined) return [];
        const allowedRefusals = isGuess(schema) && !isIdentifier(name) ? GUESSES : 0;
        const isRefused = (this.#refusalCounts.get(name) ?? 0) > allowedRefusals;
        const isCredential =
          'examples' in schema &&
          (PASSWORD.test(name) || listIdentities(name, schema, this.#user).length > 0);
        const isOwnId =
          parent === this.#operation.path &&
          /^_?id$/.test(name) &&
          this.#operation.method === 'POST' &&
          !isGuess(schema);
        const isNeeded =
          isRequired ||
          schema.kind === 'unknown' ||
          this.#demanded.has(name) ||
          (isCredential && this.#isPersonal);
        if (!isNeeded && (isRefused || isOwnId || (this.isMinimal && field !== kept))) return [];
        const value = this.#fill(name, schema, parent);
        if (value === undefined || (!isNeeded && value instanceof Map && value.size === 0)) return [];
        this.#sent.set(name, toPlain(value));
        return [[name, value] as const];
      }),
    );
  }

  #fill(name: string, schema: Schema, parent: string): Value | undefined {
    const count = this.#refusalCounts.get(name) ?? 0;
    const isUpload = (this.encoding ?? this.#operation.encoding) === 'multipart';
    if (schema.kind === 'file') return isUpload ? IMAGE : undefined;
    if (schema.kind === 'unknown') return isListName(name) ? [new Map()] : new Map();
    if (schema.kind === 'object') return this.#fillObject(schema.fields, name || parent);
    if (schema.kind !== 'list')
      return this.#listValues(name, schema, parent, false)[PASSWORD.test(name) ? 0 : count];
    const item = schema.item.kind === 'unknown' ? new Map() : this.#fill(name, schema.item, parent);
    const isEmpty = item instanceof Map && item.size === 0 && !this.#operation.isUndescribed;
    return item === undefined || isEmpty ? [] : [item];
  }

  #listValues(name: string, schema: ScalarSchema, parent: string, isInPath: boolean): readonly Value[] {
    const [{ steps }, operation, user] = [this.#draft, this.#operation, this.#user];
    if (PASSWORD.test(name) && schema.kind === 'string' && !SECRET.test(name))
      return [toOrigin(user, this.#choosePassword(name))];
    const identify = (one: User): readonly Value[] =>
      listIdentities(name, schema, one).map((value) => toOrigin(one, value));
    const own = identify(user);
    // A name in a path is mostly that of another user, as one who is followed.
    if (own.length > 0 && !(isInPath && USERNAME.test(name))) {
      const other = listIdentities(name, schema, createUser(`user${steps.length}`)).slice(0, 1);
      const createsUser =
        operation.method === 'POST' && listFieldNames(operation).some((field) => PASSWORD.test(field));
      const friend = steps.find((step) => step.user !== user)?.user;
      const friends = friend ? identify(friend).slice(0, 1) : [];
      return this.#isPersonal
        ? own
        : createsUser
          ? [...other, ...own]
          : [...own.slice(0, 1), ...friends, ...other];
    }
    const last = steps.at(-1);
    const sources = SECRET.test(name) ? steps.filter((step) => step.user === user) : steps;
    const known =
      last?.isMailbox && SECRET.test(name)
        ? listMailSecrets(last, name)
        : listKnownValues(sources, { operation, name, parent, schema, isInPath });
    // In a path, the outer parameters keep their best values.
    const isVaried = !isInPath || operation.parameters.path.at(-1)?.name === name;
    const madeUp = listSamples(name, schema, steps.length + 1);
    const given = this.isMinimal
      ? []
      : listGivenValues(steps, name).filter((one) => !this.#isPersonal || !isSerial(`${toPlain(one)}`));
    const samples = [...own, ...given, ...(this.#isPersonal ? personalize(madeUp, user) : madeUp)];
    const choice = isVaried ? Math.min(this.choice, known.length) : 0;
    const [best, next] = [known.slice(choice, choice + 1), known.slice(choice + 1, choice + 2)];
    // Two IDs of one kind, as in a transfer, mostly must differ.
    const isTaken = [...this.#sent].some(
      ([other, value]) => haveSameEnd(name, other) && best.some((one) => toPlain(one) === value),
    );
    return [...new Set([...(this.#choices.get(name) ?? []), ...(isTaken ? next : []), ...best, ...samples])];
  }

  #choosePassword(name: string): string {
    const names = listFieldNames(this.#operation).filter((field) => PASSWORD.test(field));
    const changed = this.#draft.steps.flatMap(({ user, body }) =>
      user === this.#user && body instanceof Map
        ? [...body].flatMap(([field, value]) =>
            PASSWORD.test(field) && NEW_PASSWORD.test(field) && typeof value === 'string' ? [value] : [],
          )
        : [],
    );
    const current = changed.at(-1) ?? this.#user.password;
    const isNew =
      NEW_PASSWORD.test(name) ||
      (/confirm|repeat/i.test(name) && names.some((field) => NEW_PASSWORD.test(field)));
    return isNew ? `${changed.length === 0 && this.#user.origins ? PASSWORDS[0] : current}x` : current;
  }
}

function haveSameEnd(name: string, other: string): boolean {
  return `${toWords(name).slice(-2)}` === `${toWords(other).slice(-2)}`;
}
