import type { OperationKind } from '../../core/operation.ts';

/**
 * One parsed line of `dbg.log`, the log format of the classic (university course) testcases. The log may come
 * from Orrery or from another implementation. `node` is the node that logged the line.
 */
export type LogRecord =
  /** The line `APP`: a node's membership layer was created. */
  | { readonly kind: 'app'; readonly node: number; readonly tick: number }
  /** The line `APP MP2`: a node's key-value store was created. */
  | { readonly kind: 'app-store'; readonly node: number; readonly tick: number }
  | { readonly kind: 'group-started'; readonly node: number; readonly tick: number }
  | { readonly kind: 'join-requested'; readonly node: number; readonly tick: number }
  | MemberRecord
  | { readonly kind: 'failed'; readonly node: number; readonly tick: number }
  | OperationRecord
  | AnswerRecord;

/** `node` has added `member` to its member list, or removed it. */
export interface MemberRecord {
  readonly kind: 'joined' | 'removed';
  readonly node: number;
  readonly tick: number;
  readonly member: number;
}

/** A client request to the coordinator `node`. `value` is the value to write, or the one that a read should return. */
export interface OperationRecord {
  readonly kind: 'operation';
  readonly node: number;
  readonly tick: number;
  readonly verb: OperationKind;
  readonly key: string;
  readonly value: string | null;
}

/** The result of an operation at a replica (`server`) or at its coordinator. */
export interface AnswerRecord {
  readonly kind: 'server' | 'coordinator';
  readonly node: number;
  readonly tick: number;
  readonly verb: OperationKind;
  readonly success: boolean;
  readonly transId: number;
  readonly key: string;
  readonly value: string | null;
}
