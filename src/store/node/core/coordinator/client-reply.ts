import type { NodeId, RequestId } from '../../../../base/model/ids.ts';
import { type Operation, type OperationResult, writtenValue } from '../../../../base/model/operation.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import type { Version } from '../../../../base/model/version.ts';
import type { CoreEffects } from '../effect.ts';
import type { CoreNote } from '../note.ts';

type Decision = Extract<CoreNote, { readonly kind: 'operation-decided' }>;

/** An operation whose result is known. */
interface DecidedOperation {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly replicas: readonly NodeId[];
  /** The number of replicas known to have stored the write; undefined for a read. */
  readonly copies?: number | undefined;
  /** Set if the coordinator replied from its cache, without asking a replica. */
  readonly cached?: true | undefined;
  readonly batchOf?: RequestId | undefined;
}

/** Converts the record that a read found to the result for the client. A tombstone counts as not found. */
export function toReadResult(record: StoredRecord | undefined): OperationResult {
  const value = record?.value ?? null;
  if (value === null) return { kind: 'failed', reason: 'not-found' };
  const expires = record?.expires;
  return expires === undefined ? { kind: 'ok', value } : { kind: 'ok', value, expires };
}

/**
 * Records the outcome of an operation in the trace, and replies to the client.
 * @param version the version of the record that was read or written, if known
 */
export function replyToClient(
  decided: DecidedOperation,
  result: OperationResult,
  version: Version | undefined,
  effects: CoreEffects,
): void {
  const success = result.kind === 'ok';
  const value = success ? result.value : writtenValue(decided.operation);
  recordDecision(decided, { success, value, version }, effects);
  effects.reply(decided.request, result);
}

/** Records the outcome of an operation in the trace, without replying to the client. */
export function recordDecision(
  { request, operation, replicas, copies, cached, batchOf }: DecidedOperation,
  { success, value, version }: Pick<Decision, 'success' | 'value' | 'version'>,
  effects: CoreEffects,
): void {
  const { kind: verb, key } = operation;
  const kind = 'operation-decided';
  effects.note({ kind, request, verb, success, key, value, version, replicas, copies, cached, batchOf });
}
