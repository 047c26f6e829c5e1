/** Signs users up and logs them in. Names only order the operations; the responses decide which are which. */
import { Attempt, listFieldNames, listFields } from './attempt.ts';
import type { Description, Operation } from './description.ts';
import { type Draft, hasSucceeded } from './draft.ts';
import { listLeaves, listMailParts } from './known-values.ts';
import { createUser, EMAIL, PASSWORD, USERNAME } from './sample-values.ts';
import type { Step, User } from './step.ts';
import { isDenied, tryAs, tryWithMail } from './try-operation.ts';

const SIGN_UP = /regist|sign.?up|join/i;
const LOGIN = /log.?in|sign.?in|token|session|authenticate|jwt|auth\/?$/i;
const CONFIRMATION = /verif|confirm|activat/i;
const TOKENS = [
  /access(?!.*(?:expir|type))/i,
  /^(?!.*refresh).*(?:token|jwt)$/i,
  /^(?:key|api_?key|data|)$/i,
];
const MIN_TOKEN_LENGTH = 16;
const MAX_GUARD_PROBES = 12;

type Scheme = Pick<NonNullable<Step['credential']>, 'header' | 'prefix'>;

export class Accounts {
  readonly #draft: Draft;
  readonly #description: Description;
  /** Each list shrinks to the operation that has worked. */
  #signUps: readonly Operation[];
  #logins: readonly Operation[];
  #scheme: Scheme | undefined;

  constructor(draft: Draft, description: Description) {
    const candidates = description.operations.filter((operation) => {
      const names = listFieldNames(operation);
      const hasCredentials =
        names.some((name) => PASSWORD.test(name)) && names.some((name) => !PASSWORD.test(name));
      const isNamed =
        names.length === 0 && /(?:register|sign.?up|log.?in|sign.?in)\/?$/i.test(operation.path);
      return (
        operation.method === 'POST' && !/\{|passw|reset/i.test(operation.path) && (hasCredentials || isNamed)
      );
    });
    const rank = ({ path }: Operation): number => (SIGN_UP.test(path) ? 0 : LOGIN.test(path) ? 2 : 1);
    this.#draft = draft;
    this.#description = description;
    this.#signUps = candidates.filter((one) => rank(one) < 2).sort((a, b) => rank(a) - rank(b));
    this.#logins = candidates.filter((one) => rank(one) > 0).sort((a, b) => rank(b) - rank(a));
  }

  /** The account in the examples of the login, which a seed may have created. */
  findExampleUser(): User | undefined {
    const fields = this.#logins.slice(0, 1).flatMap(listFields);
    const [email, username, password] = [EMAIL, USERNAME, PASSWORD].map(
      (pattern) =>
        fields.flatMap(({ name, schema }) =>
          pattern.test(name) && 'examples' in schema ? schema.examples : [],
        )[0],
    );
    const login = email ?? username;
    return login && password
      ? { name: 'admin', email: `${login}`, username: `${username ?? login}`, password: `${password}` }
      : undefined;
  }

  signUp(user: User): boolean {
    const draft = this.#draft;
    const operation = this.#signUps.find((one) => tryAs(draft, one, user, true));
    if (operation === undefined) return false;
    this.#signUps = [operation];
    this.#logins = this.#logins.filter((one) => one !== operation);
    const step = draft.steps.at(-1);
    this.#confirm(user);
    if (!this.logIn(user)) this.adoptToken(step);
    return true;
  }

  logIn(user: User): boolean {
    const draft = this.#draft;
    const isLogin = (step: Step | undefined): boolean =>
      this.adoptToken(step) ||
      step?.reply.headers.some(([name]) => name === 'set-cookie' || name === 'authorization') === true;
    const operation = this.#logins.find((one) =>
      draft.keepIf(() => tryAs(draft, one, user, true) && isLogin(draft.steps.at(-1))),
    );
    if (operation !== undefined) this.#logins = [operation];
    return operation !== undefined;
  }

  /** Makes the user of a step send the token of its response from then on. Returns whether it has one. */
  adoptToken(step: Step | undefined): boolean {
    const leaves = (step ? listLeaves(step) : []).filter(
      ({ value }) =>
        typeof value === 'string' && value.length >= MIN_TOKEN_LENGTH && /^(?:\w+ )?[!-~]+$/.test(value),
    );
    const [token] = TOKENS.flatMap((pattern) => leaves.filter(({ keys }) => pattern.test(keys.join('.'))));
    if (step === undefined || token === undefined) return false;
    const use = (scheme: Scheme): void => {
      step.credential = { ...scheme, token };
    };
    this.#scheme ??= this.#findScheme(step.user, use);
    use(this.#scheme);
    return true;
  }

  /** Returns the way of sending a token that changes the answer of an operation which denies a stranger. */
  #findScheme(user: User, use: (scheme: Scheme) => void): Scheme {
    const { operations, keyHeaders } = this.#description;
    const usual = { header: 'authorization', prefix: 'Bearer ' };
    const schemes = [
      usual,
      ...[...keyHeaders, usual.header].map((header) => ({ header, prefix: '' })),
      ...['Token ', 'JWT '].map((prefix) => ({ ...usual, prefix })),
    ];
    const isDeniedTo = (one: User, operation: Operation): boolean =>
      isDenied(this.#draft.probe(new Attempt(this.#draft, operation, one).toRequest()).reply);
    const rank = ({ method, path }: Operation): number =>
      Number(method !== 'GET') + Number(!/\/(?:me|user|profile)\/?$/.test(path));
    for (const guard of operations
      .filter(({ path }) => !LOGIN.test(path))
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, MAX_GUARD_PROBES)) {
      if (!isDeniedTo(createUser('stranger'), guard)) continue;
      for (const scheme of schemes) {
        use(scheme);
        if (!isDeniedTo(user, guard)) return scheme;
      }
    }
    return usual;
  }

  #confirm(user: User): void {
    const draft = this.#draft;
    if (
      this.#description.operations.some((one) => CONFIRMATION.test(one.path) && tryWithMail(draft, one, user))
    )
      return;
    draft.keepIf(() => {
      const mailbox = draft.readMail(user);
      const [link] = mailbox ? listMailParts(mailbox, [['links', /\/\/[^/]+(\/[^#]{12,})/]]) : [];
      const step = link && draft.probe({ user, method: 'GET', target: [link] });
      return step !== undefined && hasSucceeded(step) && draft.steps.push(step) > 0;
    });
  }
}
