import { must } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import { formatCount } from '../../base/lib/words.ts';
import type { IsolationLevel } from '../../base/model/guarantees.ts';
import { HistoryError } from '../history/history-error.ts';
import { judgeModel, type ModelName } from '../judge-model.ts';
import type { Budget } from '../linearizable/round-robin.ts';
import type { ClientOperation } from '../operation.ts';
import type { Judgement, TraceWitness } from '../trace/witness.ts';
import { broken, type Verdict, vacuous } from '../verdict.ts';
import {
  type CallRecord,
  createCallWitness,
  formatCallTick,
  type OperationFields,
  toOperations,
} from './call-history.ts';
import { findChangedTransaction, findMalformedReply, type ReadReplyShape } from './check-replies.ts';

/** About a second of search and 64 MiB. Kept small because a sweep checks thousands of runs. */
const BUDGET: Budget = { steps: 20_000_000, words: 1 << 24 };

/** How the calls of a workload become a history of one of the models that `check` has, too. */
interface Workload {
  readonly model: ModelName;
  /** Returns undefined for a call that the model does not judge. */
  readonly toFields: (call: CallRecord) => OperationFields | undefined;
  readonly readReplyShape?: ReadReplyShape;
}

const WORKLOADS = {
  echo: { model: 'echo', toFields: toEcho },
  'unique-ids': { model: 'unique-ids', toFields: toGenerate },
  broadcast: { model: 'broadcast', toFields: toAddOrRead('message', 'messages'), readReplyShape: 'messages' },
  'g-set': { model: 'broadcast', toFields: toAddOrRead('element', 'value'), readReplyShape: 'list' },
  'g-counter': { model: 'g-counter', toFields: toAddOrRead('delta', 'value'), readReplyShape: 'number' },
  'pn-counter': { model: 'pn-counter', toFields: toAddOrRead('delta', 'value'), readReplyShape: 'number' },
  set: { model: 'set-full', toFields: toAddOrRead('element', 'value'), readReplyShape: 'list' },
  queue: { model: 'total-queue', toFields: toQueueOperation },
  kafka: { model: 'kafka', toFields: toLogOperation },
  'lin-kv': { model: 'cas-register', toFields: toRegisterOperation },
  'txn-list-append': { model: 'list-append', toFields: toTransaction },
  'txn-rw-register': { model: 'rw-register', toFields: toTransaction },
} as const satisfies Readonly<Record<string, Workload>>;

/**
 * Entry point for checking a program that speaks the Maelstrom protocol: runs the named workload's checker on
 * the client requests and replies of one run.
 * @param isolation the level to check transactional workloads against
 */
export function judgeWorkload(
  workload: keyof typeof WORKLOADS,
  calls: readonly CallRecord[],
  isolation?: IsolationLevel,
): Judgement {
  const successCount = calls.filter(({ reply }) => reply !== undefined).length;
  const seen = `${formatCount(calls.length, 'request')}, ${successCount} ok`;
  if (calls.length === 0) return { verdict: vacuous('no client sent a request'), seen };
  if (successCount === 0)
    return { verdict: vacuous(`none of ${formatCount(calls.length, 'request')} succeeded`), seen };
  return {
    verdict: checkByModel(calls, WORKLOADS[workload], workload.startsWith('txn-') ? isolation : undefined),
    seen,
  };
}

function checkByModel(
  calls: readonly CallRecord[],
  { model, toFields, readReplyShape }: Workload,
  isolation: IsolationLevel | undefined,
): Verdict<TraceWitness> {
  const malformed =
    findMalformedReply(calls, readReplyShape) ??
    (isolation === undefined ? undefined : findChangedTransaction(calls));
  if (malformed !== undefined) return broken(malformed);
  // `toOperations` sets `line` to the call's 1-based index.
  const locate = ({ line }: ClientOperation) => {
    const call = must(calls[line - 1], 'call');
    return { who: call.nodeName, when: formatCallTick(call) };
  };
  try {
    const verdict = judgeModel(model, toOperations(calls, toFields), { isolation, budget: BUDGET, locate });
    if (verdict.kind !== 'broken') return verdict;
    const witnessCalls = verdict.operations.map(({ line }) => calls[line - 1]);
    return broken(createCallWitness(verdict.anomaly, verdict.why, witnessCalls));
  } catch (error) {
    // Our clients send well-formed requests, so a malformed value must come from the program.
    if (!(error instanceof HistoryError)) throw error;
    return broken(createCallWitness('malformed reply', error.problem, [calls[error.line - 1]]));
  }
}

function toEcho({ request, reply }: CallRecord): OperationFields | undefined {
  return request['type'] === 'echo'
    ? { f: 'echo', input: request['echo'] ?? null, ...toOutput(reply) }
    : undefined;
}

function toGenerate({ request, reply }: CallRecord): OperationFields | undefined {
  return request['type'] === 'generate' ? { f: 'generate', ...toOutput(reply?.['id']) } : undefined;
}

/** Converts calls to a set or a counter, given the fields that hold the argument of an add and a read's result. */
function toAddOrRead(argumentField: string, resultField: string): Workload['toFields'] {
  return ({ request, reply }) => {
    if (request['type'] === 'read') return { f: 'read', ...toOutput(reply?.[resultField]) };
    const input = request[argumentField];
    return input === undefined ? undefined : { f: 'add', input };
  };
}

function toQueueOperation({ request, reply }: CallRecord): OperationFields {
  const key = `${request['key']}`;
  if (request['type'] === 'enqueue') return { f: 'enqueue', key, input: request['value'] ?? null };
  return { f: 'dequeue', key, ...toOutput(reply?.['value']) };
}

function toLogOperation({ request, reply }: CallRecord): OperationFields | undefined {
  const { type, key = null, msg = null, offsets = {} } = request;
  if (type === 'send')
    return {
      f: 'send',
      input: [['send', key, msg]],
      ...toOutput(reply && [['send', key, [reply['offset'] ?? null, msg]]]),
    };
  if (type !== 'poll') return undefined;
  return { f: 'poll', input: [['poll', offsets]], ...toOutput(reply && [['poll', reply['msgs'] ?? null]]) };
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
