/** Fills in one operation for one user, and changes that after each refusal. */
import type { Complaints } from './complaints.ts';
import type { Field, Operation, Scalar, ScalarSchema, Schema } from './description.ts';
import type { Draft } from './draft.ts';
import { isIdentifier, listKnownValues, listMailSecrets, SECRET } from './known-values.ts';
import { createUser, listIdentities, listSamples, PASSWORD, USERNAME } from './sample-values.ts';
import { encodeText, IMAGE, Reference, type Request, type User, type Value, type Values } from './step.ts';

const NEW_PASSWORD = /new/i;
const UNTYPED: ScalarSchema = { kind: 'string', examples: [] };

export class Attempt {
  /** Which of the known values the references take. */
  choice = 0;
  /** Whether optional fields are left out. */
  isMinimal = false;
  readonly #draft: Draft;
  readonly #operation: Operation;
  readonly #user: User;
  /** Whether it is a sign-up or login, in which the user must not pose as another. */
  readonly #isPersonal: boolean;
  /** By the names of fields: how often a response has named each, and the values that it has asked for. */
  readonly #refusalCounts = new Map<string, number>();
  readonly #choices = new Map<string, readonly Scalar[]>();
  readonly #demanded = new Set<string>();
  readonly #sent = new Set<string>();
  /** Set if the description has no body, and a response has asked for an upload. */
  #sendsImage = false;

  constructor(draft: Draft, operation: Operation, user: User, isPersonal = false) {
    this.#draft = draft;
    this.#operation = operation;
    this.#user = user;
    this.#isPersonal = isPersonal;
  }

  toRequest(): Request {
    const operation = this.#operation;
    const { method, path, parameters, encoding } = operation;
    const fill = (fields: readonly Field[]): Values =>
      this.#fillObject(
        fields.filter(({ name, isRequired }) => isRequired || this.#demanded.has(name)),
        path,
      );
    const toPart = (value: Value = ''): string | Reference =>
      value instanceof Reference
        ? value
        : typeof value === 'object'
          ? toPart([...value.values()][0])
          : encodeText(value);
    this.#sent.clear();
    const segments = `${this.#draft.basePath}${path}`.split(/\{([^{}]+)\}/).map((part, index) => {
      if (index % 2 === 0) return part.replaceAll(/[^\w/.:@~-]+/g, encodeText);
      const { schema = UNTYPED } = parameters.path.find(({ name }) => name === part) ?? {};
      const parent = path.slice(0, path.indexOf(`{${part}}`));
      return toPart(this.#listValues(part, 'examples' in schema ? schema : UNTYPED, parent, true)[0] ?? 1);
    });
    const query = [...fill(parameters.query)].flatMap(([name, value], index) => [
      `${index === 0 ? '?' : '&'}${encodeText(name)}=`,
      toPart(value),
    ]);
    return {
      user: this.#user,
      operation,
      method,
      target: [...segments, ...query],
      headers: new Map(
        [...fill(parameters.header)].map(([name, value]) => [
          name,
          typeof value === 'string' ? value.replaceAll(/[^ -~]/g, '') : toPart(value),
        ]),
      ),
      body: this.#fillBody(),
      encoding: this.#sendsImage ? 'multipart' : encoding,
    };
  }

  /** Returns whether the response has named anything. */
  repair({ demanded, mentions, listChoices }: Complaints): boolean {
    const named = [...this.#sent].filter(mentions);
    const missing = demanded.filter((name) => !this.#sent.has(name) && !this.#demanded.has(name));
    for (const name of missing) this.#demanded.add(name);
    for (const name of named) {
      const choices = this.#choices.has(name) ? [] : listChoices(name);
      if (choices.length > 0) this.#choices.set(name, choices);
      this.#refusalCounts.set(name, choices.length > 0 ? 0 : (this.#refusalCounts.get(name) ?? 0) + 1);
    }
    this.#sendsImage ||= this.#operation.body === undefined && mentions('multipart');
    return named.length + missing.length > 0 || this.#sendsImage;
  }

  /** For a refusal that names nothing, such as one of a duplicate: takes the next value of each field that passes a test. */
  vary(test: (name: string) => boolean): void {
    for (const name of [...this.#sent].filter(test))
      this.#refusalCounts.set(name, (this.#refusalCounts.get(name) ?? 0) + 1);
  }

  #fillBody(): Value | undefined {
    const { body, method, path } = this.#operation;
    if (this.#sendsImage) return new Map([['file', IMAGE]]);
    const value = body && this.#fill('', body, path);
    const unknown = [...this.#demanded].filter((name) => !this.#sent.has(name));
    if (unknown.length === 0 || method === 'GET') return value;
    const added = this.#fillObject(
      unknown.map((name) => ({ name, isRequired: true, schema: UNTYPED })),
      path,
    );
    return new Map([...(value instanceof Map ? value : []), ...added]);
  }

  #fillObject(fields: readonly Field[], parent: string): Values {
    // With no field at all, a request would do nothing.
    const kept = fields.some(({ isRequired }) => isRequired)
      ? undefined
      : fields.find(({ name, schema }) => !isIdentifier(name) && schema.kind !== 'list');
    return new Map(
      fields.flatMap((field) => {
        const { name, isRequired, schema } = field;
        const isRefused = (this.#refusalCounts.get(name) ?? 0) > 0;
        const isCredential =
          'examples' in schema &&
          (PASSWORD.test(name) || listIdentities(name, schema, this.#user).length > 0);
        const isOwnId =
          parent === this.#operation.path && /^_?id$/.test(name) && this.#operation.method === 'POST';
        const isNeeded = isRequired || this.#demanded.has(name) || (isCredential && this.#isPersonal);
        if (!isNeeded && (isRefused || isOwnId || (this.isMinimal && field !== kept))) return [];
        const value = this.#fill(name, schema, parent);
        if (value === undefined || (!isNeeded && value instanceof Map && value.size === 0)) return [];
        this.#sent.add(name);
        return [[name, value] as const];
      }),
    );
  }

  #fill(name: string, schema: Schema, parent: string): Value | undefined {
    const count = this.#refusalCounts.get(name) ?? 0;
    const isUpload = this.#operation.encoding === 'multipart';
    if (schema.kind === 'file') return isUpload ? IMAGE : undefined;
    if (schema.kind === 'object') return this.#fillObject(schema.fields, name || parent);
    if (schema.kind !== 'list')
      return this.#listValues(name, schema, parent, false)[PASSWORD.test(name) ? 0 : count];
    const item = this.#fill(name, schema.item, parent);
    return item === undefined || (item instanceof Map && item.size === 0) ? [] : [item];
  }

  #listValues(name: string, schema: ScalarSchema, parent: string, isInPath: boolean): readonly Value[] {
    const [{ steps }, operation, user] = [this.#draft, this.#operation, this.#user];
    if (PASSWORD.test(name) && schema.kind === 'string' && !SECRET.test(name))
      return [this.#choosePassword(name)];
    const own = listIdentities(name, schema, user);
    // A name in a path is mostly that of another user, as one who is followed.
    if (own.length > 0 && !(isInPath && USERNAME.test(name))) {
      const other = listIdentities(name, schema, createUser(`user${steps.length}`)).slice(0, 1);
      const createsUser =
        operation.method === 'POST' && listFieldNames(operation).some((field) => PASSWORD.test(field));
      return this.#isPersonal ? own : createsUser ? [...other, ...own] : [...own.slice(0, 1), ...other];
    }
    const last = steps.at(-1);
    const sources = SECRET.test(name) ? steps.filter((step) => step.user === user) : steps;
    const known =
      last?.isMailbox && SECRET.test(name)
        ? listMailSecrets(last, name)
        : listKnownValues(sources, { operation, name, parent, schema, isInPath });
    // In a path, the outer parameters keep their best values.
    const isVaried = !isInPath || operation.parameters.path.at(-1)?.name === name;
    const samples = [...own, ...listSamples(name, schema, steps.length + 1)];
    const choice = isVaried ? Math.min(this.choice, known.length) : 0;
    return [...new Set([...(this.#choices.get(name) ?? []), ...known.slice(choice, choice + 1), ...samples])];
  }

  #choosePassword(name: string): string {
    const names = listFieldNames(this.#operation).filter((field) => PASSWORD.test(field));
    const changed = this.#draft.steps.flatMap(({ user, body }) =>
      user === this.#user && body instanceof Map
        ? [...body].flatMap(([field, value]) =>
            PASSWORD.test(field) && NEW_PASSWORD.test(field) ? [`${value}`] : [],
          )
        : [],
    );
    const current = changed.at(-1) ?? this.#user.password;
    const isNew =
      NEW_PASSWORD.test(name) ||
      (/confirm|repeat/i.test(name) && names.some((field) => NEW_PASSWORD.test(field)));
    return isNew ? `${current}x` : current;
  }
}

/** Returns the fields of an operation at any depth. */
export function listFields({ body, parameters }: Operation): readonly Field[] {
  const list = (schema: Schema | undefined): readonly Field[] =>
    schema?.kind === 'object' ? schema.fields.flatMap((field) => [field, ...list(field.schema)]) : [];
  return [...list(body), ...parameters.path, ...parameters.query];
}

export function listFieldNames(operation: Operation): readonly string[] {
  return listFields(operation).map(({ name }) => name);
}
