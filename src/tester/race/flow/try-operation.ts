/** Tries an operation in several ways, and keeps the first that succeeds. */

import { Attempt } from './attempt.ts';
import { readComplaints } from './complaints.ts';
import { isWriting, type Operation, type Schema } from './description.ts';
import { type Draft, hasSucceeded } from './draft.ts';
import { SECRET } from './known-values.ts';
import { isGuess, listFieldNames, listFields } from './learn-input.ts';
import { createUser, isPlainName, USERNAME } from './sample-values.ts';
import type { Step, User } from './step.ts';

const MAX_REPAIRS = 6;
const MAX_CHOICES = 3;
const MAX_LEARNING_STEPS = 24;
const MAX_OVERRIDES = 16;
/** With 0 and 500, the error of the application or its database may name a field. */
const REPAIRABLE = [0, 200, 400, 406, 409, 412, 415, 422, 428, 500];
const ENCODINGS = ['json', 'form', 'multipart'] as const;
const OTHER_SCHEMAS: readonly Schema[] = [{ kind: 'number', examples: [] }, { kind: 'unknown' }];

export function isDenied({ status }: { readonly status: number }): boolean {
  return status === 401 || status === 403;
}

/** @param isPersonal whether it is the user's sign-up or login */
export function tryAs(draft: Draft, operation: Operation, user: User, isPersonal = false): boolean {
  const tries = new Tries(draft, operation, isPersonal);
  const create = (
    fields: Partial<Pick<Attempt, 'choice' | 'isMinimal' | 'encoding' | 'isWatched'>>,
  ): Attempt => Object.assign(new Attempt(draft, operation, user, isPersonal), fields);
  const first = create({});
  if (tries.send(first)) return true;
  const { status } = tries;
  for (let choice = 1; choice < MAX_CHOICES; choice += 1)
    if (tries.send(create({ choice })) || tries.send(Object.assign(first, { choice }))) return true;
  if (isDenied({ status }) && !isPersonal) return tries.keepFallback();
  const last = create({ isMinimal: true });
  if (tries.send(last)) return true;
  last.vary((name) => !isPersonal || USERNAME.test(name));
  if (tries.send(last)) return true;
  if (isPersonal && draft.has(operation) && REPAIRABLE.includes(status))
    // Another user has succeeded, so one of the values must differ from that user's.
    for (const field of listFieldNames(operation).slice(0, MAX_OVERRIDES)) {
      const attempt = create({});
      attempt.toRequest();
      attempt.vary((name) => name === field);
      if (tries.send(attempt)) return true;
    }
  const encodings = ENCODINGS.filter((one) => one !== operation.encoding);
  if (isPersonal && encodings.some((encoding) => tries.sendAnew(create({ encoding })))) return true;
  if (!operation.isUndescribed)
    return REPAIRABLE.includes(status) && tries.sendBeyondDescription(create({ isWatched: true }));
  if (!isWriting(operation) || draft.varied.has(operation)) return tries.keepFallback();
  draft.varied.add(operation);
  // Nothing has said what is wrong, so each guess is doubted in turn.
  return (
    tries.send(create({ isWatched: false })) ||
    tries.sendAnew(create({ encoding: encodings[0] })) ||
    listOverrides(operation).some((override) => tries.send(Object.assign(first, { choice: 0, override }))) ||
    tries.keepFallback()
  );
}

function listOverrides(operation: Operation): readonly Attempt['override'][] {
  const names = listFields(operation).flatMap(({ name, schema }) => (isGuess(schema) ? [name] : []));
  const unclear = names.filter((name) => !isPlainName(name));
  return [
    ...names.map((name) => ({ name })),
    ...OTHER_SCHEMAS.flatMap((schema) => unclear.map((name) => ({ name, schema }))),
  ].slice(0, MAX_OVERRIDES);
}

/** Learns the fields of an operation from what it does for a stranger, and keeps no request. */
export function discoverFields(draft: Draft, operation: Operation): void {
  const attempt = new Attempt(draft, operation, createUser('stranger'), true);
  for (let count = 0; count < MAX_LEARNING_STEPS; count += 1) {
    const step = draft.probe(attempt.toRequest());
    const repair = attempt.repair(readComplaints(step, isAboutInput(step)));
    if (repair === undefined || (repair === 'changed' && count > 0)) return;
  }
}

function isAboutInput(step: Step): boolean {
  return !hasSucceeded(step) && REPAIRABLE.includes(step.reply.status);
}

/** The requests of one user for one operation. None is sent twice. */
class Tries {
  /** Of the latest response. */
  status = 0;
  readonly #draft: Draft;
  readonly #operation: Operation;
  readonly #isPersonal: boolean;
  readonly #sent = new Set<string>();
  readonly #left = { learned: MAX_LEARNING_STEPS, changed: MAX_REPAIRS };
  #hasRefusal = false;
  /** The latest request that has succeeded although the handler has looked for more fields. */
  #fallback: Step | undefined;

  constructor(draft: Draft, operation: Operation, isPersonal: boolean) {
    this.#draft = draft;
    this.#operation = operation;
    this.#isPersonal = isPersonal;
  }

  /** Sends and repairs an attempt, and returns whether a request has been kept. */
  send(attempt: Attempt): boolean {
    const [draft, operation, request] = [this.#draft, this.#operation, attempt.toRequest()];
    const bytes = draft.encode(request);
    if (this.#sent.has(bytes)) return false;
    this.#sent.add(bytes);
    const step = draft.probe(request);
    this.status = step.reply.status;
    // A login may well delete old sessions, and find none.
    const isDone = hasSucceeded(step) && !(step.reply.isFutile && isWriting(operation) && !this.#isPersonal);
    if (isDone && !operation.isUndescribed && !attempt.isWatched) return this.#keep(step);
    const hasPlaceholder = listFields(operation).some(({ schema }) => schema.kind === 'unknown');
    const mayRepair = isAboutInput(step) && this.#left.changed > 0;
    const repair = attempt.repair(readComplaints(step, mayRepair));
    if (repair === 'learned') attempt.override = undefined;
    const goesOn =
      repair !== undefined && this.#left[repair] > 0 && draft.encode(attempt.toRequest()) !== bytes;
    if (isDone && !goesOn) return this.#keep(step);
    if (isDone && !hasPlaceholder) this.#fallback = step;
    if (!isDone && !(goesOn && repair === 'learned')) this.#addRefusal(step);
    if (!goesOn) return false;
    this.#left[repair] -= 1;
    return this.send(attempt);
  }

  sendAnew(attempt: Attempt): boolean {
    this.#left.changed = MAX_REPAIRS;
    return this.send(attempt);
  }

  /** A description may omit some input, as it often does an upload. What the hook adds stays only if it helps. */
  sendBeyondDescription(attempt: Attempt): boolean {
    const { parameters, body, encoding } = this.#operation;
    if (this.sendAnew(attempt) || this.keepFallback()) return true;
    Object.assign(this.#operation, { parameters, body, encoding });
    return false;
  }

  keepFallback(): boolean {
    return this.#fallback !== undefined && this.#keep(this.#fallback);
  }

  #keep(step: Step): true {
    const isIdle = step.method === 'DELETE' && step.body instanceof Map && step.body.size === 0;
    this.#draft.steps.push(isIdle && this.#operation.isUndescribed ? { ...step, body: undefined } : step);
    this.#operation.encoding = step.encoding ?? this.#operation.encoding;
    return true;
  }

  /** Later tries are less likely, and their responses say less. */
  #addRefusal(step: Step): void {
    const { status, body, cause = body } = step.reply;
    const reason = hasSucceeded(step)
      ? 'but its writes change nothing'
      : status === 0 || status >= 500
        ? cause
        : body;
    const isWorse =
      status >= 500 && !this.#operation.isUndescribed && step.encoding === this.#operation.encoding;
    if (!this.#hasRefusal || isWorse)
      this.#draft.refusals.set(this.#operation, { status, body: reason, step });
    this.#hasRefusal = true;
  }
}

/** Tries it with a secret from the user's mails, if it has a field for one. */
export function tryWithMail(draft: Draft, operation: Operation, user: User): boolean {
  return (
    listFieldNames(operation).some((name) => SECRET.test(name)) &&
    draft.keepIf(() => draft.readMail(user) !== undefined && tryAs(draft, operation, user, true))
  );
}
