/** The rules by which a response is read. The first that applies decides, and the last applies to every response. */

import { writtenValue } from '../../../base/model/operation.ts';
import type { Answer } from '../../../scenario/protocol.ts';
import { canMissKey, type ResponsePattern } from '../../plan/store-api.ts';
import { formatDetail, hasErrorCode } from './details.ts';
import { guessResult, MISSING } from './likely-reading.ts';
import { matchesPattern, type ResponseCase } from './response-case.ts';
import {
  beginsWithError,
  hasKind,
  hasSuccessSign,
  isPlainError,
  listKindLines,
  NOT_FOUND,
  saysMissing,
} from './response-kind.ts';

/**
 * `guessed`: the run is judged under both readings of the response. `assumed`: it is judged under one, since the
 * scenario or its plain words leave no other, and the output lists the response.
 */
export type Basis = 'stated' | 'protocol' | 'learned' | 'assumed' | 'guessed';

/** An error leaves the outcome of a write unknown. */
export const ERROR = 'error';

interface Rule {
  readonly name: string;
  readonly basis: Basis;
  /** Returns false or undefined if the rule does not apply. */
  readonly read: (given: ResponseCase) => Answer | typeof ERROR | false | undefined;
}

const CONFLICT = 409;
const PRECONDITION_FAILED = 412;

export const RULES = [
  {
    name: 'refused',
    basis: 'stated',
    read: (given) => matches(given.route.refused, given, true) && { kind: 'failed', reason: 'unavailable' },
  },
  {
    name: 'missing',
    basis: 'stated',
    read: (given) => matches(given.route.missing, given, hasStatus(given, NOT_FOUND)) && MISSING,
  },
  { name: 'condition', basis: 'stated', read: readCondition },
  {
    name: 'learned result',
    basis: 'learned',
    read: (given) => given.changes.length === 0 && toLikeAnswer(given),
  },
  {
    name: 'missing by status',
    basis: 'protocol',
    // A store may send 404 for its errors too, but RESP and memcached have a response for nothing else.
    read: (given) =>
      mayBeMissing(given) &&
      !given.route.missing &&
      (!given.learned || given.response.code === '') &&
      MISSING,
  },
  {
    name: 'ok',
    basis: 'stated',
    read: (given) => matches(given.route.ok, given, given.isSuccess) && toSuccess(given),
  },
  {
    name: 'damaged value',
    basis: 'learned',
    read: ({ texts, written, operation, isSuccess, route, response }) => {
      const value = texts.findLast((text) => written?.isDamaged(operation.key, text));
      return value !== undefined && isSuccess && !route.ok && !response.mayBeCut && { kind: 'ok', value };
    },
  },
  { name: 'item of responses', basis: 'stated', read: readStatedItem },
  { name: 'missing or error', basis: 'guessed', read: (given) => isMissingOrError(given) && ERROR },
  {
    name: 'piece of another request',
    basis: 'learned',
    read: ({ texts: [value = '', another], written, operation, isSuccess, route, response, like }) =>
      isSuccess &&
      !(another || like || route.ok || response.mayBeCut) &&
      written?.isOfOtherRequest(operation.key, value) &&
      !isPlainError(response) && { kind: 'ok', value },
  },
  {
    name: 'error by status',
    basis: 'protocol',
    read: (given) =>
      !(given.isSuccess || given.like || mayBeMissing(given)) && isLearnedOrHttp(given) && ERROR,
  },
  {
    name: 'success by status',
    basis: 'protocol',
    read: (given) => given.isSuccess && !given.route.ok && isSuccessByProtocol(given) && toSuccess(given),
  },
  {
    name: 'learned error',
    basis: 'learned',
    read: ({ like, errors, kind, changes, learned, name }) =>
      (like === undefined
        ? hasKind(errors, kind)
        : name === 'read'
          ? like === 'missing' && hasErrorCode(changes, learned?.details?.writeErrors)
          : changes.some((change) => learned?.details?.writeErrors.includes(formatDetail(change)))) && ERROR,
  },
  {
    name: 'error by a field',
    basis: 'protocol',
    // The response for a missing key may have such a field too.
    read: (given) =>
      !given.like &&
      !mayBeMissing(given) &&
      !(canMissKey(given.name) && saysMissing(given.response)) &&
      isPlainError(given.response) &&
      ERROR,
  },
  {
    name: 'error by its sign',
    basis: 'protocol',
    // Many small stores follow RESP, but end their lines without a CR.
    read: ({ learned, response }) =>
      learned?.acknowledgements.includes('+OK') &&
      /^-[A-Z]/.test(response.body) &&
      !saysMissing(response) &&
      ERROR,
  },
  {
    name: 'incomplete',
    basis: 'assumed',
    read: ({ response, kind, acknowledgements, missing, errors, like }) =>
      response.mayBeCut &&
      !like &&
      [...acknowledgements, ...missing, ...errors].some((whole) => whole.startsWith(`${kind}\n`)) &&
      ERROR,
  },
  {
    name: 'not as stated',
    basis: 'assumed',
    read: (given) => isRuledOut(given) && ERROR,
  },
  {
    name: 'usual words',
    basis: 'assumed',
    read: (given) => !isLearned(given) && readByWords(given),
  },
  { name: 'error by its words', basis: 'assumed', read: (given) => saysOnlyError(given) && ERROR },
  { name: 'unfamiliar', basis: 'guessed', read: (given) => readByWords(given) ?? ERROR },
] as const satisfies readonly Rule[];

export type RuleName = (typeof RULES)[number]['name'];

/** Returns what a response means unless it is an error. */
export function findResult(given: ResponseCase): Answer {
  if (isMissingOrError(given)) return MISSING;
  // Words about a missing key must not keep a write from being judged as acknowledged.
  const asWrite = given.name !== 'read' && given.isSuccess ? toSuccess(given) : undefined;
  return toLikeAnswer(given) ?? asWrite ?? guessResult(given).result;
}

function matches(
  patterns: readonly ResponsePattern[] | undefined,
  given: ResponseCase,
  hasUsualStatus: boolean,
): boolean | undefined {
  return patterns?.some((pattern) => matchesPattern(pattern, given, hasUsualStatus));
}

/** A server error may say `found: false` too. Only HTTP has statuses of its own for the conditions of a key. */
function hasStatus({ isSuccess, response }: ResponseCase, own: number): boolean {
  return isSuccess || response.status === own || response.code !== undefined;
}

function mayBeMissing({ name, response }: ResponseCase): boolean {
  return response.status === NOT_FOUND && canMissKey(name);
}

function isMissingOrError({ name, learned, kind }: ResponseCase): boolean {
  return name === 'read' && hasKind(learned?.missingOrErrors ?? [], kind);
}

function toSuccess({ operation, value }: ResponseCase): Answer | undefined {
  if (operation.kind !== 'read') return { kind: 'ok', value: writtenValue(operation) };
  return value === undefined ? undefined : { kind: 'ok', value };
}

function toLikeAnswer(given: ResponseCase): Answer | undefined {
  return given.like && (given.like === 'ok' ? toSuccess(given) : MISSING);
}

function readCondition(given: ResponseCase): Answer | undefined {
  const { route, operation } = given;
  const isSwap = operation.kind === 'cas';
  const isUsual = hasStatus(given, CONFLICT) || (isSwap && hasStatus(given, PRECONDITION_FAILED));
  if (!matches(route.exists ?? route.mismatch, given, isUsual)) return undefined;
  return { kind: 'failed', reason: isSwap ? 'mismatch' : 'exists' };
}

function readStatedItem(given: ResponseCase): ReturnType<Rule['read']> {
  const { stated, name, written, response, texts } = given;
  const item = stated?.find(
    (one) => one.to === name && matchesPattern(one, given, given.isSuccess || response.code === ''),
  );
  if (item?.means !== 'ok') return item && (item.means === 'missing' ? MISSING : ERROR);
  return toSuccess({
    ...given,
    value: written?.findIn(response.body) ?? given.value ?? texts.at(-1) ?? response.body,
  });
}

/** A finding of 0.6.0 has no details, and a baseline learns nothing of an operation that never takes effect. */
function isLearned({ learned, name }: ResponseCase): boolean {
  return learned?.details !== undefined && ((name !== 'update' && name !== 'delete') || name in learned);
}

/** Without a baseline, only its words tell that a client has exited with an error because the key is missing. */
function isLearnedOrHttp(given: ResponseCase): boolean {
  return isLearned(given) || given.response.code === undefined || readByWords(given) !== MISSING;
}

/** Without a baseline, nothing speaks against a status of HTTP, or a bare `OK`. */
function isSuccessByProtocol({ response: { isValue, code, body }, name, learned }: ResponseCase): boolean {
  if (isValue && name === 'read') return true;
  return (
    learned === undefined && (code === undefined || (name !== 'read' && /^(?:OK|STORED|\{\})?$/.test(body)))
  );
}

/** Whether the route states how this result looks, and the response looks otherwise. */
function isRuledOut(given: ResponseCase): boolean {
  const { route, learned, response } = given;
  if (learned === undefined && response.code === undefined) return true;
  if ((toLikeAnswer(given) ?? guessResult(given).result).kind === 'ok') return route.ok !== undefined;
  return route.missing !== undefined && (!given.isSuccess || !isLearned(given));
}

function saysOnlyError(given: ResponseCase): boolean {
  const { name, response, operation, like, written, acknowledgements, missing } = given;
  if (like || !beginsWithError(response) || hasSuccessSign(response) || written?.findIn(response.body))
    return false;
  if (mayBeMissing(given) || (canMissKey(name) && saysMissing(response))) return false;
  if (name === 'read' && response.body.split(/\W+/).includes(operation.key)) return false;
  // A client may print the errors that it has overcome, and then a learned result, which may be to print nothing.
  const lines = [...listKindLines(response), ...(response.code === 0 ? [''] : [])];
  return ![...acknowledgements, ...missing].some((kind) =>
    kind.split('\n').every((line) => lines.includes(line)),
  );
}

function readByWords(given: ResponseCase): Answer | undefined {
  if (given.like)
    return given.changes.some(({ value }) => Number(value) < 0) ? undefined : toLikeAnswer(given);
  const { result, isLikely } = guessResult(given);
  return isLikely ? result : undefined;
}
