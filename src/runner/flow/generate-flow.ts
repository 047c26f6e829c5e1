/** Builds a flow from a description: log in, then create, read, act, update, and delete last. */
import { badInput } from '../../base/os/user-error.ts';
import { Accounts } from './accounts.ts';
import { Attempt, listFieldNames } from './attempt.ts';
import { type Description, isWriting, type Operation } from './description.ts';
import { Draft, type Server } from './draft.ts';
import { findNoun } from './known-values.ts';
import { createUser, PASSWORD } from './sample-values.ts';
import { formatScript } from './script.ts';
import { listSources, type Step, type User } from './step.ts';
import { tryAs, tryWithMail } from './try-operation.ts';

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
}

/** @param onProgress gets the number of operations that have been tried */
export function generateFlow(
  server: Server,
  description: Description,
  account?: User,
  onProgress: (count: number) => void = () => {},
): GeneratedFlow {
  const draft = new Draft(server);
  chooseBasePath(draft, description);
  const accounts = new Accounts(draft, description);
  const pair = ['ann', 'bob'].map(createUser);
  const members = pair.filter((user) => accounts.signUp(user));
  const admins = [account ?? accounts.findExampleUser() ?? []].flat().filter((user) => accounts.logIn(user));
  if (account !== undefined && admins.length === 0)
    throw badInput('the login with --account fails; give a user that the set-up of the scenario creates');
  const users = members.length + admins.length > 0 ? [...members, ...admins] : pair.slice(0, 1);
  const tried = new Set<Operation>();
  const add = (operation: Operation): void => {
    if (draft.probeCount >= MAX_PROBES) return;
    const phase = getPhase(operation);
    const ordered = orderUsers(draft, operation, users);
    const tryFor = (user: User): boolean =>
      tryWithMail(draft, operation, user) || tryAs(draft, operation, user);
    const mayBeLoggedOut = PHASES.indexOf(phase) >= PHASES.indexOf('password');
    const isAdded =
      ordered.some(tryFor) ||
      (mayBeLoggedOut && ordered.some((user) => draft.keepIf(() => accounts.logIn(user) && tryFor(user))));
    if (isAdded && /refresh/i.test(operation.path)) accounts.adoptToken(draft.steps.at(-1));
    onProgress(tried.add(operation).size);
  };
  for (const phases of [PHASES.slice(0, 4), ...PHASES.slice(4).map((phase) => [phase])]) {
    // What comes later in a round may create what an earlier operation needs.
    const countsAtTry = new Map<Operation, number>();
    for (let round = 0; round < MAX_ROUNDS; round += 1)
      for (const operation of phases.flatMap((phase) => listOperations(description, phase))) {
        const isHopeless = round > 0 && draft.refusals.get(operation)?.status === 403;
        if (draft.has(operation) || isHopeless || countsAtTry.get(operation) === draft.steps.length) continue;
        add(operation);
        countsAtTry.set(operation, draft.steps.length);
      }
  }
  return finish(draft, description);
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
    .filter(({ path }) => path !== '/' && !path.includes('{'))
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

/** The script has another timing, and meets other random values. A request that fails there goes, with those that need it. */
function finish(draft: Draft, { operations }: Description): GeneratedFlow {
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
    const failure = steps.length > 0 ? draft.server.runScript(script) : undefined;
    if (failure === undefined)
      return { script, steps, missed, reached: writing.filter((one) => draft.has(one)) };
    draft.probeCount += steps.length;
    const dropped = new Set(
      steps
        .slice(Math.min(failure.position, steps.length - 1))
        .slice(0, draft.probeCount < 2 * MAX_PROBES ? 1 : undefined),
    );
    for (const step of steps) if (listSources(step).some((source) => dropped.has(source))) dropped.add(step);
    for (const step of dropped)
      if (step.operation) draft.refusals.set(step.operation, { status: 0, body: failure.reason });
    draft.steps = steps.filter((step) => !dropped.has(step));
  }
}
