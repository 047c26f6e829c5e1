/** Tries an operation in several ways, and keeps the first that succeeds. */
import { Attempt, listFieldNames } from './attempt.ts';
import { readComplaints } from './complaints.ts';
import type { Operation } from './description.ts';
import { type Draft, hasSucceeded } from './draft.ts';
import { SECRET } from './known-values.ts';
import { USERNAME } from './sample-values.ts';
import type { Step, User } from './step.ts';

const MAX_REPAIRS = 6;
const MAX_CHOICES = 3;
const REPAIRABLE = [200, 400, 406, 409, 415, 422];

export function isDenied({ status }: { readonly status: number }): boolean {
  return status === 401 || status === 403;
}

/** @param isPersonal whether it is the user's sign-up or login */
export function tryAs(draft: Draft, operation: Operation, user: User, isPersonal = false): boolean {
  const sent = new Set<string>();
  /** Returns the refusal, or whether it has succeeded. */
  const send = (attempt: Attempt): Step | boolean => {
    const request = attempt.toRequest();
    const bytes = draft.encode(request);
    if (sent.has(bytes)) return false;
    sent.add(bytes);
    const step = draft.probe(request);
    if (hasSucceeded(step)) return draft.steps.push(step) > 0;
    // Later tries are less likely, and their responses say less.
    if (sent.size === 1 || step.reply.status >= 500) draft.refusals.set(operation, step.reply);
    return step;
  };
  let repairCount = 0;
  const sendAndRepair = (attempt: Attempt): Step | boolean => {
    const result = send(attempt);
    if (
      typeof result === 'boolean' ||
      !REPAIRABLE.includes(result.reply.status) ||
      repairCount >= MAX_REPAIRS
    )
      return result;
    if (!attempt.repair(readComplaints(result))) return result;
    repairCount += 1;
    return sendAndRepair(attempt) || result;
  };
  const create = (fields: Partial<Pick<Attempt, 'choice' | 'isMinimal'>>): Attempt =>
    Object.assign(new Attempt(draft, operation, user, isPersonal), fields);
  const first = create({});
  const result = sendAndRepair(first);
  if (result === true) return true;
  for (let choice = 1; choice < MAX_CHOICES; choice += 1)
    if (sendAndRepair(create({ choice })) === true || send(Object.assign(first, { choice })) === true)
      return true;
  if (result !== false && isDenied(result.reply) && !isPersonal) return false;
  const last = create({ isMinimal: true });
  if (sendAndRepair(last) === true) return true;
  last.vary((name) => !isPersonal || USERNAME.test(name));
  return send(last) === true;
}

/** Tries it with a secret from the user's mails, if it has a field for one. */
export function tryWithMail(draft: Draft, operation: Operation, user: User): boolean {
  return (
    listFieldNames(operation).some((name) => SECRET.test(name)) &&
    draft.keepIf(() => draft.readMail(user) !== undefined && tryAs(draft, operation, user, true))
  );
}
