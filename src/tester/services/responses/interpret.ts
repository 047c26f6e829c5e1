/** Turns a store's response into the result of an operation, and says on what basis. */

import { missing } from '../../../base/lib/assert.ts';
import type { Answer, ClientRequest } from '../../../scenario/protocol.ts';
import type { ResponseRules } from '../../plan/store-api.ts';
import { seemsResult } from './likely-reading.ts';
import { createResponseCase, type ResponseKnowledge } from './response-case.ts';
import type { ResponseGuess, StoreResponse } from './response-kind.ts';
import { type Basis, ERROR, findResult, RULES, type RuleName } from './rules.ts';
import { listMeanings, suggestPattern, withoutDrifts } from './suggest-pattern.ts';

export interface Reading {
  readonly rule: RuleName;
  readonly basis: Basis;
  /** Undefined for an error, which leaves the outcome of a write unknown. */
  readonly answer: Answer | undefined;
  readonly guess?: ResponseGuess;
}

export function readResponse(
  route: ResponseRules,
  operation: ClientRequest,
  response: StoreResponse,
  knowledge: ResponseKnowledge = {},
): Reading {
  const given = createResponseCase(route, operation, response, knowledge);
  for (const { name: rule, basis, read } of RULES) {
    const meaning = read(given);
    if (!meaning) continue;
    const answer = meaning === ERROR ? undefined : meaning;
    if (basis !== 'guessed' && basis !== 'assumed') return { rule, basis, answer };
    const { like, changes } = given;
    const result = basis === 'guessed' ? findResult(given) : undefined;
    const guess = {
      pattern: suggestPattern(given),
      ...(!given.isSuccess || (!like && !answer)
        ? { widePattern: suggestPattern(withoutDrifts(given)) }
        : {}),
      meanings: listMeanings(given),
      likelyMeaning: nameMeaning(
        answer ?? (result && (rule === 'missing or error' || seemsResult(given)) ? result : undefined),
      ),
      ...(result && { result }),
      ...(like && changes.every(({ isDrift }) => isDrift) && { drifts: changes.map(({ name }) => name) }),
    };
    return { rule, basis, answer, guess };
  }
  return missing('a rule for the response', given.kind);
}

function nameMeaning(answer: Answer | undefined): string {
  return { ok: 'ok', failed: 'missing', unknown: 'error' }[answer?.kind ?? 'unknown'];
}

/** Whether the store has carried out the operation, or has found that its condition does not hold. */
export function isServed({ kind }: ClientRequest, answer: Answer | undefined): boolean {
  return answer?.kind === 'failed'
    ? kind !== 'put' && answer.reason !== 'unavailable'
    : answer?.kind === 'ok';
}
