/** Signs users up and logs them in. Names only order the operations; the responses decide which are which. */

import { Attempt } from './attempt.ts';
import type { Description, Operation } from './description.ts';
import { type Draft, hasSucceeded, type Refusal } from './draft.ts';
import { addTwin, isAccountStep, MIN_TOKEN_LENGTH } from './given-steps.ts';
import { listLeaves, listMailParts } from './known-values.ts';
import { CREDENTIAL_HEADER, listFieldNames, listFields } from './learn-input.ts';
import { createUser, EMAIL, PASSWORD, PASSWORDS, USERNAME } from './sample-values.ts';
import { type Grant, type Step, TOKEN_HEADER, type User } from './step.ts';
import { discoverFields, isDenied, tryAs, tryWithMail } from './try-operation.ts';

const SIGN_UP = /regist|sign.?up|join/i;
const LOGIN = /log.?in|sign.?in|token|session|authenticate|jwt|auth\/?$/i;
const CONFIRMATION = /verif|confirm|activat/i;
const TOKENS = [
  /access(?!.*(?:expir|type))/i,
  /^(?!.*refresh).*(?:token|jwt)$/i,
  /^(?:key|api_?key|data|)$/i,
];
const TOO_MANY_REQUESTS = 429;
const MAX_GUARD_PROBES = 12;

type Scheme = Pick<NonNullable<Step['credential']>, 'header' | 'prefix'>;

export class Accounts {
  readonly loggedIn = new Set<User>();
  /** Why each user who has tried is not logged in. */
  readonly failures = new Map<User, Refusal | undefined>();
  readonly #draft: Draft;
  readonly #description: Description;
  /** Each list shrinks to the operation that has worked. */
  #signUps: readonly Operation[];
  #logins: readonly Operation[];
  #scheme: Scheme | undefined;
  /** The users whose sign-up was refused, which explains why their login fails. */
  readonly #refused = new Set<User>();

  constructor(draft: Draft, description: Description) {
    const posts = description.operations.filter(
      ({ method, path }) => method === 'POST' && !/\{|passw|reset/i.test(path),
    );
    for (const operation of posts) if (operation.isUndescribed) discoverFields(draft, operation);
    const candidates = posts.filter((operation) => {
      const names = listFieldNames(operation);
      const hasCredentials =
        names.some((name) => PASSWORD.test(name)) && names.some((name) => !PASSWORD.test(name));
      const isNamed =
        (names.length === 0 || operation.isUndescribed) &&
        /(?:register|sign.?up|log.?in|sign.?in)\/?$/i.test(operation.path);
      return hasCredentials || isNamed;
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

  /** Returns the users of the owner's script: those whom it signs up, with one more like the last, and the others. */
  adoptGiven(): { readonly members: User[]; readonly admins: User[] } {
    const steps = [...this.#draft.steps];
    const accounts = steps.filter(isAccountStep);
    const signUps = accounts.filter((step) => {
      const { path = '' } = step.given ?? {};
      return (
        step === accounts.find(({ user }) => user === step.user) && (SIGN_UP.test(path) || !LOGIN.test(path))
      );
    });
    const login = accounts.find((step) => !signUps.includes(step))?.operation;
    if (login !== undefined) this.#logins = [...new Set([login, ...this.#logins])];
    this.#scheme = accounts.find(({ credential }) => credential)?.credential;
    const adopt = (step: Step): void => {
      if (step.credential || this.#isLogin(step)) this.loggedIn.add(step.user);
    };
    for (const step of steps)
      if (accounts.includes(step)) adopt(step);
      else if (Object.keys(step.given?.headers ?? {}).length > 0) this.loggedIn.add(step.user);
    const last = signUps.findLast(({ given }) => SIGN_UP.test(given?.path ?? '')) ?? signUps.at(-1);
    const twin =
      last &&
      addTwin(this.#draft, last, (step, original) => {
        adopt(step);
        if (original === last) this.#confirm(step.user);
      });
    const members = [...signUps.map(({ user }) => user), ...(twin ? [twin] : [])];
    return { members, admins: [...this.loggedIn].filter((user) => !members.includes(user)) };
  }

  signUp(user: User): boolean {
    const step = this.#register(user);
    this.#refused.delete(user);
    if (step === undefined) this.#recordFailure(user, this.#signUps);
    else if (!this.logIn(user) && this.#isLogin(step)) this.loggedIn.add(user);
    if (step === undefined && this.failures.get(user)) this.#refused.add(user);
    return step !== undefined;
  }

  #recordFailure(user: User, [operation]: readonly Operation[]): void {
    if (this.#refused.has(user)) return;
    const refusal = operation && this.#draft.refusals.get(operation);
    this.failures.set(user, refusal?.step?.user === user ? refusal : undefined);
  }

  #isLogin(step: Step | undefined): boolean {
    return (
      this.adoptToken(step) ||
      step?.reply.headers.some(([name]) => name === 'set-cookie' || TOKEN_HEADER.test(name)) === true
    );
  }

  logIn(user: User): boolean {
    const draft = this.#draft;
    const operation = this.#logins.find((one) =>
      draft.keepIf(() => tryAs(draft, one, user, true) && this.#isLogin(draft.steps.at(-1))),
    );
    if (operation === undefined) this.#recordFailure(user, this.#logins);
    else {
      this.#logins = [operation];
      this.loggedIn.add(user);
    }
    return operation !== undefined;
  }

  /** Signs up a user, and gives the account the first role in the database with which one of these operations is no longer denied. */
  signUpWithRole(user: User, denied: readonly Operation[]): boolean {
    const draft = this.#draft;
    const isAllowed = (operation: Operation): boolean => {
      const { status, reports = [] } = draft.probe(new Attempt(draft, operation, user).toRequest()).reply;
      // An invalid role gives a server error too, but before the body is read.
      return (
        !isDenied({ status }) && ((status > 0 && status < 500) || reports.some(({ kind }) => kind === 'body'))
      );
    };
    const tryGrant = (grant: Grant): boolean => {
      const step = draft.probe({ user, method: '', target: [], grant });
      if (!hasSucceeded(step)) return false;
      draft.steps.push(step);
      // A token may hold the role, so the login comes after the change.
      return this.logIn(user) && denied.slice(0, MAX_GUARD_PROBES).some(isAllowed);
    };
    return draft.keepIf(
      () =>
        this.#register(user) !== undefined &&
        draft.server.listGrants(draft.steps, user).some((grant) => draft.keepIf(() => tryGrant(grant))),
    );
  }

  /** Returns the step from `start` on after which none of these users can log in, unless it has only ended the one account that it is about. */
  findWipe(users: readonly User[], start: number): Step | undefined {
    const { steps, server } = this.#draft;
    const logins = users.flatMap(
      (user) =>
        steps.find((step) => step.user === user && step.operation && step.operation === this.#logins[0]) ??
        [],
    );
    const worksAfter =
      (count: number) =>
      (login: Step): boolean =>
        [login.reply.status, TOO_MANY_REQUESTS].includes(
          server.send(steps.slice(0, count), { bytes: login.bytes, ignoresRetryAfter: true }).status,
        );
    if (logins.length < 2 || start >= steps.length || logins.some(worksAfter(steps.length))) return undefined;
    const index = steps.findIndex((_, at) => at >= start && !logins.some(worksAfter(at + 1)));
    const { user, operation } = steps[index] ?? {};
    const victims = logins.filter(worksAfter(index));
    const isUnnamed = operation?.parameters.path.length === 0 && victims.some((login) => login.user !== user);
    return victims.length === logins.length || isUnnamed ? steps[index] : undefined;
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
    const listSchemes = (read: readonly string[]): readonly Scheme[] => [
      usual,
      ...[...keyHeaders, ...read, usual.header].map((header) => ({ header, prefix: '' })),
      ...['Token ', 'JWT '].map((prefix) => ({ ...usual, prefix })),
    ];
    const ask = (one: User, operation: Operation): Step['reply'] =>
      this.#draft.probe(new Attempt(this.#draft, operation, one).toRequest()).reply;
    const rank = ({ method, path }: Operation): number =>
      Number(method !== 'GET') + Number(!/\/(?:me|user|profile)\/?$/.test(path));
    for (const guard of operations
      .filter(({ path }) => !LOGIN.test(path))
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, MAX_GUARD_PROBES)) {
      const { status, reports = [] } = ask(createUser('stranger'), guard);
      const read = reports
        .flatMap((one) => (one.kind === 'header' ? one.path : []))
        .filter((name) => CREDENTIAL_HEADER.test(name));
      if (!isDenied({ status }) && (status < 400 || read.length === 0)) continue;
      let tolerated: Scheme | undefined;
      for (const scheme of listSchemes(read.filter((name) => name !== usual.header))) {
        use(scheme);
        const reply = ask(user, guard);
        if (reply.status > 0 && reply.status < 400) return scheme;
        // Any status may mean an invalid token, but then a damaged token gets it too.
        use({ ...scheme, prefix: `${scheme.prefix}x` });
        if (tolerated === undefined && ask(user, guard).status !== reply.status) tolerated = scheme;
      }
      if (tolerated !== undefined) return tolerated;
    }
    return usual;
  }

  #register(user: User): Step | undefined {
    const draft = this.#draft;
    const passwords = new Set([
      draft.steps.find((step) => !step.user.origins)?.user.password ?? user.password,
      ...PASSWORDS,
    ]);
    const operation = this.#signUps.find((one) =>
      [...passwords].some(
        (password, index) =>
          (index === 0 || PASSWORD.test(draft.refusals.get(one)?.body ?? '')) &&
          tryAs(draft, one, Object.assign(user, { password }), true),
      ),
    );
    if (operation === undefined) return undefined;
    this.#signUps = [operation];
    this.#logins = this.#logins.filter((one) => one !== operation);
    const step = draft.steps.at(-1);
    this.#confirm(user);
    return step;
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
