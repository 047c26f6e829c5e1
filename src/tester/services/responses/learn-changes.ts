/** Learns the responses to the operations that change a key under a condition, or delete it. */

import { must } from '../../../base/lib/assert.ts';
import type { ClientRequest } from '../../../scenario/protocol.ts';
import type { LearnedResponses } from '../../plan/baseline.ts';
import type { Routes } from '../../plan/store-api.ts';
import { learnDetails, letVary } from './details.ts';
import { mayMeanMissing } from './learn.ts';
import { getKind, hasKind, type StoreExchange, type StoreResponse, saysRefusal } from './response-kind.ts';

/** Such an operation, or the read of a key that was deleted. */
export interface ProbedChange extends StoreExchange {
  readonly operation: ClientRequest;
  readonly outcome: 'done' | 'missing' | 'mismatch';
}

export function learnChanges(
  learned: LearnedResponses,
  changes: readonly ProbedChange[],
  api: Routes | undefined,
): LearnedResponses {
  const places = api?.read.value === undefined ? learned.values : [api.read.value];
  const all = changes.flatMap(({ response, operation, outcome }) => {
    const name = operation.kind;
    return response
      ? [{ name, outcome, response, kind: getKind(response, operation, name === 'read' ? places : []) }]
      : [];
  });
  const listKinds = (some: typeof all, known: readonly string[] = []): readonly string[] => [
    ...new Set([...known, ...some.map(({ kind }) => kind)]),
  ];
  const listResponses = (some: typeof all): readonly StoreResponse[] => some.map(({ response }) => response);
  const done = all.filter(({ outcome }) => outcome === 'done');
  // The host may not own the missing key, and then refuses in its usual way.
  const missing = all.filter(
    ({ outcome, response, kind }) =>
      outcome === 'missing' &&
      mayMeanMissing(response) &&
      !hasKind([...learned.readErrors, ...learned.writeErrors], kind),
  );
  const ofWrites = missing.filter(({ name }) => name !== 'read');
  const mismatches = all.filter(
    ({ outcome, kind }) => outcome === 'mismatch' && !listKinds(done).includes(kind),
  );
  // A deleted key may have an error of its own, such as 500 with "tombstone".
  const doubtful = all.filter(
    ({ name, response }) => name === 'read' && !mayMeanMissing(response) && !saysRefusal(response),
  );
  const details = must(learned.details, 'the details of a baseline');
  return {
    ...learned,
    ...(doubtful.length > 0 && { missingOrErrors: listKinds(doubtful, learned.missingOrErrors) }),
    ...Object.fromEntries(done.map(({ name }) => [name, listKinds(done.filter((one) => one.name === name))])),
    ...(ofWrites.length > 0 && { missingForWrites: listKinds(ofWrites) }),
    missing: listKinds(
      missing.filter(({ name }) => name === 'read'),
      learned.missing,
    ),
    writeErrors: listKinds(mismatches, learned.writeErrors),
    details: {
      ...details,
      acknowledgements: learnDetails(listResponses(done), details.acknowledgements),
      missing: learnDetails(listResponses(missing), details.missing),
    },
  };
}

/** @param names the details that were constant in the probes, and have changed in the baseline's load */
export function learnDrifts(learned: LearnedResponses, names: readonly string[]): LearnedResponses {
  const details = must(learned.details, 'the details of a baseline');
  const [acknowledgements, missing] = [
    letVary(details.acknowledgements, names),
    letVary(details.missing, names),
  ];
  return { ...learned, details: { ...details, acknowledgements, missing } };
}
