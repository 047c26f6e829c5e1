/** Builds a flow from a description: log in, then create, read, act, update, and delete last. */

import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { Accounts } from './accounts.ts';
import { Attempt } from './attempt.ts';
import { type Description, isWriting, type Operation } from './description.ts';
import { Draft, type Refusal, type Server } from './draft.ts';
import { addGivenSteps } from './given-steps.ts';
import { findNoun } from './known-values.ts';
import { listFieldNames } from './learn-input.ts';
import type { Recorded } from './recorder.ts';
import { createUser, PASSWORD } from './sample-values.ts';
import { formatScript } from './script.ts';
import { listSources, type Step, type User } from './step.ts';
import { isDenied, tryAs, tryWithMail } from './try-operation.ts';

const MAX_ROUNDS = 3;
/** A limit of time would give another file on another machine. */
const MAX_PROBES = 2000;
const MAX_BASE_PROBES = 3;

/** The later ones may end a user's session. */
const PHASES = ['create', 'read', 'act', 'update', 'delete', 'password', 'logout', 'delete-user'] as const;
type Phase = (typeof PHASES)[number];

export interface GeneratedFlow {
  readonly script: string;
  readonly steps: readonly Step[];
  readonly reached: readonly Operation[];
  /** The other writing operations, each with its last response. */
  readonly missed: Draft['refusals'];
  readonly firstFailure: Refusal | undefined;
  readonly hasLogin: boolean;
}

export interface FlowOptions {
  readonly account: User | undefined;
  readonly given: readonly (Recorded | undefined)[];
  /** Ends the search after the current operation. */
  readonly signal: AbortSignal;
  /** Gets the number of operations that have been tried. */
  onProgress(count: number): void;
}

export async function generateFlow(
  server: Server,
  description: Description,
  { account, given, signal, onProgress }: FlowOptions,
): Promise<GeneratedFlow> {
  const draft = new Draft(server);
  const builder = await runInMacrotask(() => {
    chooseBasePath(draft, description);
    addGivenSteps(draft, description, given);
    return new FlowBuilder(draft, description, account);
  });
  const work = builder.build();
  while (await runInMacrotask(() => !signal.aborted && !work.next().done)) onProgress(builder.tried.size);
  const flow = await runInMacrotask(() => finish(draft, description));
  return { ...flow, ...builder.diagnose(flow.missed) };
}

class FlowBuilder {
  readonly #draft: Draft;
  readonly #description: Description;
  readonly #accounts: Accounts;
  readonly tried = new Set<Operation>();
  readonly #wiping = new Set<Operation>();
  /** The operations that were denied to the last user who tried them. */
  readonly #denied = new Set<Operation>();
  /** The denied operations for which a role has been looked for. */
  readonly #escalated = new Set<Operation>();
  readonly #pair = ['ann', 'bob'].map(createUser);
  readonly #members: User[];
  readonly #admins: User[];
  /** The number of steps when accounts were last tried. */
  #countAtAccounts = -1;

  constructor(draft: Draft, description: Description, account: User | undefined) {
    const accounts = new Accounts(draft, description);
    this.#draft = draft;
    this.#description = description;
    this.#accounts = accounts;
    ({ members: this.#members, admins: this.#admins } = accounts.adoptGiven());
    this.#addAccounts();
    const admin = account ?? accounts.findExampleUser();
    if (admin !== undefined && accounts.logIn(admin)) this.#admins.push(admin);
    else if (account !== undefined)
      throw badInput('the login with --account fails; give a user that the set-up of the scenario creates');
  }

  /** Yields after each operation. */
  *build(): Generator<void> {
    for (const phases of [PHASES.slice(0, 4), ...PHASES.slice(4).map((phase) => [phase])])
      yield* this.#addPhases(phases);
  }

  diagnose(missed: Draft['refusals']): Pick<GeneratedFlow, 'firstFailure' | 'hasLogin'> {
    const { failures, loggedIn } = this.#accounts;
    const refusals = [
      ...[...this.#members, ...this.#pair].map((user) =>
        loggedIn.has(user) ? undefined : failures.get(user),
      ),
      ...[...this.tried].map((operation) => missed.get(operation)),
    ];
    return {
      firstFailure: refusals.find((one) => missed.size > 0 && one?.step),
      hasLogin: loggedIn.size > 0,
    };
  }

  /** Returns whether a user has signed up or logged in. */
  #addAccounts(): boolean {
    const [draft, accounts, members] = [this.#draft, this.#accounts, this.#members];
    const count = draft.steps.length;
    if (count === this.#countAtAccounts || draft.probeCount >= MAX_PROBES) return false;
    for (const user of members) if (!accounts.loggedIn.has(user)) accounts.logIn(user);
    for (const user of this.#pair.filter((one) => !members.includes(one)))
      if (members.length < this.#pair.length && accounts.signUp(user)) members.push(user);
    this.#countAtAccounts = draft.steps.length;
    return draft.steps.length > count;
  }

  *#addPhases(phases: readonly Phase[]): Generator<void> {
    const draft = this.#draft;
    // What comes later in a round may create what an earlier operation needs.
    const countsAtTry = new Map<Operation, number>();
    for (let round = 0; round < MAX_ROUNDS; round += 1) {
      // With a new user, what was denied is open again.
      if (round > 0 && phases.includes('create') && this.#addAccounts()) round = 0;
      for (const phase of phases) {
        const isOpen = (operation: Operation): boolean =>
          (round === 0 || draft.refusals.get(operation)?.status !== 403) &&
          countsAtTry.get(operation) !== draft.steps.length;
        yield* this.#addAll(listOperations(this.#description, phase).filter(isOpen), (operation) =>
          countsAtTry.set(operation, draft.steps.length),
        );
      }
    }
  }

  *#addAll(operations: readonly Operation[], onTried: (operation: Operation) => void): Generator<void> {
    const draft = this.#draft;
    const start = draft.steps.length;
    const listOpen = (): readonly Operation[] =>
      operations.filter((one) => !draft.has(one) && !this.#wiping.has(one));
    for (const operation of listOpen()) {
      this.#add(operation);
      onTried(operation);
      yield;
    }
    const wipe = this.#accounts.findWipe(this.#members, start);
    if (wipe?.operation !== undefined) {
      draft.steps.length = draft.steps.indexOf(wipe);
      this.#wiping.add(wipe.operation);
      draft.refusals.set(wipe.operation, { status: 0, body: 'left out, since nobody can log in after it' });
    }
    if (wipe?.operation !== undefined || this.#addManager(listOpen()))
      yield* this.#addAll(operations, onTried);
  }

  #addManager(open: readonly Operation[]): boolean {
    const denied = open.filter((one) => isWriting(one) && !this.#escalated.has(one) && this.#denied.has(one));
    for (const operation of denied) this.#escalated.add(operation);
    const isNeeded =
      denied.length > 0 && this.#members.length > 0 && !this.#draft.steps.some(({ grant }) => grant);
    return isNeeded && this.#accounts.signUpWithRole(createUser('manager'), denied);
  }

  get #users(): readonly User[] {
    const users = [
      ...this.#members,
      ...this.#admins,
      ...this.#draft.steps.flatMap(({ grant, user }) => (grant ? [user] : [])),
    ];
    return users.length > 0 ? users : this.#pair.slice(0, 1);
  }

  #add(operation: Operation): void {
    const [draft, accounts] = [this.#draft, this.#accounts];
    if (draft.probeCount >= MAX_PROBES) return;
    const ordered = orderUsers(draft, operation, this.#users);
    let admitted: Refusal | undefined;
    const tryFor = (user: User): boolean => {
      if (tryWithMail(draft, operation, user) || tryAs(draft, operation, user)) return true;
      const refusal = draft.refusals.get(operation);
      if (refusal && isDenied(refusal)) this.#denied.add(operation);
      else {
        this.#denied.delete(operation);
        admitted = refusal;
      }
      return false;
    };
    const mayBeLoggedOut = PHASES.indexOf(getPhase(operation)) >= PHASES.indexOf('password');
    const isAdded =
      ordered.some(tryFor) ||
      (mayBeLoggedOut && ordered.some((user) => draft.keepIf(() => accounts.logIn(user) && tryFor(user))));
    if (isAdded && /refresh/i.test(operation.path)) accounts.adoptToken(draft.steps.at(-1));
    // The response to a user with the right to the operation says more than the denial of another.
    if (!isAdded && admitted) draft.refusals.set(operation, admitted);
    this.tried.add(operation);
  }
}

function getPhase(operation: Operation): Phase {
  const { method, path, parameters } = operation;
  const names = listFieldNames(operation);
  if (
    /log.?out|sign.?out|revoke|blacklist/i.test(path) ||
    (method === 'DELETE' && /session|token/i.test(path))
  )
    return 'logout';
  if (method === 'DELETE') return findNoun(path) === 'user' ? 'delete-user' : 'delete';
  if (method === 'GET') return 'read';
  if (/passw|reset/i.test(path) || (method !== 'POST' && names.some((name) => PASSWORD.test(name))))
    return 'password';
  if (method !== 'POST') return 'update';
  if (/\/(?:delete|remove)\b/i.test(path)) return 'delete';
  return parameters.path.length === 0 ? 'create' : 'act';
}

/** Outer resources are created first, and deleted last. */
function listOperations({ operations }: Description, phase: Phase): readonly Operation[] {
  const getDepth = ({ path }: Operation): number =>
    path
      .replace(/^[^{]*/, '')
      .split('/')
      .filter(Boolean).length;
  const own = operations
    .filter((operation) => getPhase(operation) === phase)
    .sort((a, b) => getDepth(a) - getDepth(b));
  return phase.startsWith('delete') ? own.reverse() : own;
}

/** The second user acts on what the first has created, and undoes that himself. */
function orderUsers({ steps }: Draft, operation: Operation, users: readonly User[]): readonly User[] {
  if (operation.method === 'GET') return users;
  const creation = steps.findLast(
    (step) =>
      step.operation && getPhase(step.operation) === 'act' && operation.path.startsWith(step.operation.path),
  );
  const first =
    getPhase(operation) === 'act' && findNoun(operation.path.split('{')[0] ?? '') !== 'user'
      ? users[1]
      : creation?.user;
  return users.toSorted((a, b) => Number(b === first) - Number(a === first));
}

/** The servers of a description are often those of another deployment. */
function chooseBasePath(draft: Draft, { basePaths, operations }: Description): void {
  const probes = operations
    .filter(({ path, basePath }) => basePath === undefined && path !== '/' && !path.includes('{'))
    .sort((a, b) => Number(isWriting(b)) - Number(isWriting(a)))
    .slice(0, MAX_BASE_PROBES);
  const isServed = (basePath: string): boolean => {
    draft.basePath = basePath;
    return probes.some(
      (operation) =>
        draft.probe(new Attempt(draft, operation, createUser('stranger')).toRequest()).reply.status !== 404,
    );
  };
  draft.basePath =
    [...new Set([...basePaths, '', '/api', '/api/v1', '/v1'])].find(isServed) ?? basePaths[0] ?? '';
}

/** The script has another timing, and meets other random values. A request that fails there even after a pause goes, with those that need it. */
function finish(draft: Draft, { operations }: Description): Omit<GeneratedFlow, 'firstFailure' | 'hasLogin'> {
  for (;;) {
    const used = new Set(draft.steps.flatMap(listSources));
    const steps = draft.steps.filter((step) => !step.isMailbox || used.has(step));
    const writing = operations.filter(isWriting);
    const missed = new Map(
      writing
        .filter((one) => !draft.has(one))
        .map((one) => [one, draft.refusals.get(one) ?? { status: 0, body: 'not tried' }]),
    );
    const script = formatScript(draft.server, steps, missed);
    const failure = steps.some(({ given }) => !given) ? draft.server.runScript(script, steps) : undefined;
    if (failure === undefined)
      return { script, steps, missed, reached: writing.filter((one) => draft.has(one)) };
    draft.probeCount += steps.length;
    const requests = steps.flatMap(({ grant, given }, index) => (grant || given ? [] : [index]));
    const next = requests[failure.position] ?? steps.length - 1;
    const refused = failure.isRefused ? steps[next] : undefined;
    if (refused && !refused.needsPause && draft.probeCount < 2 * MAX_PROBES) {
      refused.needsPause = true;
      continue;
    }
    const dropped = new Set(
      steps
        .slice(!failure.isRefused && steps[next - 1]?.grant ? next - 1 : next)
        .slice(0, draft.probeCount < 2 * MAX_PROBES ? 1 : undefined),
    );
    const demoted = [...dropped].find(({ grant }) => grant)?.user;
    for (const step of steps)
      if (step.user === demoted || listSources(step).some((source) => dropped.has(source))) dropped.add(step);
    for (const step of dropped)
      if (step.operation) draft.refusals.set(step.operation, { status: 0, body: failure.reason });
    draft.steps = steps.filter((step) => !dropped.has(step));
  }
}
