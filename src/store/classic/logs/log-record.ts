import type { OperationKind } from '../../../base/model/operation.ts';

/**
 * One parsed line of `dbg.log`, the log format of the classic (university course) testcases. The log may come
 * from Orrery or from another implementation. `node` is the node that logged the line.
 */
export type LogRecord =
  /** The line `APP`: a node's membership layer was created. */
  | LogLine<'app'>
  /** The line `APP MP2`: a node's key-value store was created. */
  | LogLine<'app-store'>
  | LogLine<'group-started'>
  | LogLine<'join-requested'>
  | MemberRecord
  /** The node has crashed. */
  | LogLine<'failed'>
  | RequestRecord
  | ResultRecord;

interface LogLine<Kind extends string> {
  readonly kind: Kind;
  readonly node: number;
  readonly tick: number;
}

/** `node` has added `member` to its member list, or removed it. */
export interface MemberRecord extends LogLine<'joined' | 'removed'> {
  readonly member: number;
}

/** A client request to the coordinator `node`. */
export interface RequestRecord extends LogLine<'operation'> {
  readonly verb: OperationKind;
  readonly key: string;
  /** The value to write, or the one that a read should return. Null if the line names none. */
  readonly value: string | null;
}

/** The result of a request at a replica (`server`) or at its coordinator. */
export interface ResultRecord extends LogLine<'server' | 'coordinator'> {
  readonly verb: OperationKind;
  readonly success: boolean;
  /** The transaction ID, which all results of one request share. */
  readonly transId: number;
  readonly key: string;
  readonly value: string | null;
}
