import type { OperationKind } from '../../core/operation.ts';

/** One record of a `dbg.log`, from this or another program. `node` is the acting node, 1 … N. */
export type LogRecord =
  /** `APP` */
  | { readonly kind: 'app'; readonly node: number; readonly tick: number }
  /** `APP MP2` */
  | { readonly kind: 'app-store'; readonly node: number; readonly tick: number }
  | { readonly kind: 'group-started'; readonly node: number; readonly tick: number }
  | { readonly kind: 'join-requested'; readonly node: number; readonly tick: number }
  | MemberRecord
  | { readonly kind: 'failed'; readonly node: number; readonly tick: number }
  | OperationRecord
  | AnswerRecord;

export interface MemberRecord {
  readonly kind: 'joined' | 'removed';
  readonly node: number;
  readonly tick: number;
  readonly member: number;
}

/** A request to `node`, the coordinator. `value` is the written or expected one. */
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
