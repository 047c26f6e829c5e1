/** What the simulator has asked of a real host, and what it has got. */
import { isDeepStrictEqual } from 'node:util';
import { BLOCK_BYTES } from '../../kernel/disk/change.ts';
import {
  NANOSECONDS_PER_TICK,
  type ProgramInput,
  type ServerOutput,
  type ServerStep,
} from '../server-program.ts';

export type HostRequest =
  | {
      readonly kind: 'step';
      readonly program: number;
      readonly now: number;
      readonly inputs: readonly ProgramInput[];
    }
  | { readonly kind: 'process' | 'files'; readonly details: readonly unknown[] };

export interface Exchange {
  readonly request: HostRequest;
  /** A `ServerStep` for a step. */
  readonly result: unknown;
  readonly sizeBytes: number;
}

/** What the objects around the bytes take, roughly. */
const OBJECT_BYTES = 300;

export function isSameRequest(a: HostRequest, b: HostRequest): boolean {
  // Nearly all requests are steps, for which the general comparison is too slow.
  if (a.kind !== 'step' || b.kind !== 'step') return isDeepStrictEqual(a, b);
  return a.program === b.program && a.now === b.now && areSameRecords(a.inputs, b.inputs);
}

/** Whether a second execution of a request has given the simulator what it had from the first. */
export function isSameResult({ request, result }: Exchange, second: unknown): boolean {
  if (request.kind !== 'step') return isDeepStrictEqual(result, second);
  const [a, b] = [result, second] as [ServerStep, ServerStep];
  // Of a time in a later tick, the simulator only uses the tick.
  const toTick = (ns = Infinity): number => Math.floor(ns / NANOSECONDS_PER_TICK);
  const wakesAlike =
    a.wakeAt === b.wakeAt ||
    (toTick(a.wakeAt) === toTick(b.wakeAt) && toTick(a.wakeAt) > toTick(request.now));
  return wakesAlike && isDeepStrictEqual(a.ended, b.ended) && areSameRecords(a.records, b.records);
}

type AnyRecord = ProgramInput | ServerOutput;

function areSameRecords(some: readonly AnyRecord[], others: readonly AnyRecord[]): boolean {
  return some.length === others.length && some.every((record, index) => isSameRecord(record, others[index]));
}

function isSameRecord(a: AnyRecord, b: AnyRecord | undefined): boolean {
  if (a.kind !== b?.kind || a.connection !== b.connection || a.number !== b.number) return false;
  // A file may hold what differs between executions and matters to nobody, such as the id of shared memory.
  if ('change' in a && 'change' in b)
    return isDeepStrictEqual({ ...a.change, oldBytes: undefined }, { ...b.change, oldBytes: undefined });
  return (
    a.bytes.length === b.bytes.length && (a.bytes.length === 0 || Buffer.compare(a.bytes, b.bytes) === 0)
  );
}

/** Estimates the memory that an exchange takes, in bytes. */
export function measureExchange(request: HostRequest, result: unknown): number {
  if (result instanceof Map) return result.size * (OBJECT_BYTES + BLOCK_BYTES);
  if (request.kind !== 'step') return OBJECT_BYTES + (result instanceof Uint8Array ? result.length : 0);
  let size = OBJECT_BYTES;
  for (const { bytes } of request.inputs) size += OBJECT_BYTES + bytes.length;
  for (const { bytes } of (result as ServerStep).records) size += OBJECT_BYTES + bytes.length;
  return size;
}
