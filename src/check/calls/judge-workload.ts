import type { Json } from '../../base/lib/json.ts';
import { formatCount } from '../../base/lib/words.ts';
import { HistoryError } from '../history/history-error.ts';
import { judgeModel, type ModelName } from '../judge-model.ts';
import type { Budget } from '../linearizable/round-robin.ts';
import type { IsolationLevel } from '../models/isolation.ts';
import type { Judgement, TraceWitness } from '../trace/witness.ts';
import { broken, holds, undecided, type Verdict, vacuous } from '../verdict.ts';
import { type CallRecord, createCallWitness, type OperationFields, toOperations } from './call-history.ts';
import { findMalformedReply, findRepeatedId, findWrongEcho, type ReadReplyShape } from './check-replies.ts';
import { findSetAnomaly } from './final-set.ts';
import { findWrongSum } from './final-sum.ts';
import { findKafkaAnomaly } from './kafka.ts';

/** About a second of search and 64 MiB. Kept small because a sweep checks thousands of runs. */
const BUDGET: Budget = { steps: 20_000_000, words: 1 << 24 };

/** Checks the calls of one Maelstrom workload. */
type WorkloadChecker = (calls: readonly CallRecord[], isolation: IsolationLevel) => Verdict<TraceWitness>;

/** By workload name. A last argument such as `'list'` is the `ReadReplyShape`: what a read must return. */
const WORKLOAD_CHECKERS = {
  echo: createChecker(findWrongEcho),
  'unique-ids': createChecker(findRepeatedId),
  broadcast: createFinalReadChecker(
    (calls) => findSetAnomaly(calls, { requestField: 'message', replyField: 'messages' }),
    'messages',
  ),
  'g-set': createFinalReadChecker(
    (calls) => findSetAnomaly(calls, { requestField: 'element', replyField: 'value' }),
    'list',
  ),
  'g-counter': createFinalReadChecker(findWrongSum, 'number'),
  'pn-counter': createFinalReadChecker(findWrongSum, 'number'),
  kafka: createChecker(findKafkaAnomaly),
  'lin-kv': (calls) => checkByModel(calls, 'cas-register', toRegisterOperation),
  'txn-list-append': (calls, isolation) => checkByModel(calls, 'list-append', toTransaction, isolation),
  'txn-rw-register': (calls, isolation) => checkByModel(calls, 'rw-register', toTransaction, isolation),
} as const satisfies Readonly<Record<string, WorkloadChecker>>;

/**
 * Entry point for checking a program that speaks the Maelstrom protocol: runs the named workload's checker on
 * the client requests and replies of one run.
 * @param isolation the level to check transactional workloads against
 */
export function judgeWorkload(
  workload: keyof typeof WORKLOAD_CHECKERS,
  calls: readonly CallRecord[],
  isolation: IsolationLevel,
): Judgement {
  const successCount = calls.filter(({ reply }) => reply !== undefined).length;
  const seen = `${formatCount(calls.length, 'request')}, ${successCount} ok`;
  if (calls.length === 0) return { verdict: vacuous('no client sent a request'), seen };
  if (successCount === 0)
    return { verdict: vacuous(`none of ${formatCount(calls.length, 'request')} succeeded`), seen };
  return { verdict: WORKLOAD_CHECKERS[workload](calls, isolation), seen };
}

type FindAnomaly = (calls: readonly CallRecord[]) => TraceWitness | undefined;

/** Creates a checker that first validates the format of replies and then calls `findAnomaly`. */
function createChecker(findAnomaly: FindAnomaly, readReplyShape?: ReadReplyShape): WorkloadChecker {
  return (calls) => {
    const witness = findMalformedReply(calls, readReplyShape) ?? findAnomaly(calls);
    return witness === undefined ? holds : broken(witness);
  };
}

/** Like `createChecker`, for eventually consistent workloads: a pass needs a successful final read. */
function createFinalReadChecker(findAnomaly: FindAnomaly, readReplyShape: ReadReplyShape): WorkloadChecker {
  const checkCalls = createChecker(findAnomaly, readReplyShape);
  return (calls, isolation) => {
    const verdict = checkCalls(calls, isolation);
    const hasFinalRead = calls.some(({ isFinal, reply }) => isFinal && reply !== undefined);
    return verdict.kind === 'holds' && !hasFinalRead ? undecided('no final read succeeded') : verdict;
  };
}

/** Checks the calls with one of the history models in `models/`. */
function checkByModel(
  calls: readonly CallRecord[],
  model: ModelName,
  toFields: (call: CallRecord) => OperationFields | undefined,
  isolation?: IsolationLevel,
): Verdict<TraceWitness> {
  const malformed = findMalformedReply(calls);
  if (malformed !== undefined) return broken(malformed);
  try {
    const verdict = judgeModel(model, toOperations(calls, toFields), { isolation, budget: BUDGET });
    if (verdict.kind !== 'broken') return verdict;
    // `toOperations` sets `line` to the call's 1-based index.
    const witnessCalls = verdict.operations.map(({ line }) => calls[line - 1]);
    return broken(createCallWitness(verdict.anomaly, verdict.why, witnessCalls));
  } catch (error) {
    // Our clients send well-formed requests, so a malformed value must come from the program.
    if (!(error instanceof HistoryError)) throw error;
    return broken(createCallWitness('malformed reply', error.problem, [calls[error.line - 1]]));
  }
}

/** Converts a `lin-kv` call to an operation of `cas-register`. Skips other request types. */
function toRegisterOperation({ request, reply }: CallRecord): OperationFields | undefined {
  const { type, from = null, to = null } = request;
  const key = JSON.stringify(request['key'] ?? null);
  if (type === 'read') return { f: 'read', key, ...toOutput(reply?.['value']) };
  if (type === 'write') return { f: 'write', key, input: request['value'] ?? null };
  return type === 'cas' ? { f: 'cas', key, input: [from, to] } : undefined;
}

function toTransaction({ request, reply }: CallRecord): OperationFields | undefined {
  return { f: 'txn', input: request['txn'] ?? null, ...toOutput(reply?.['txn']) };
}

function toOutput(output: Json | undefined): Pick<OperationFields, 'output'> {
  return output === undefined ? {} : { output };
}
