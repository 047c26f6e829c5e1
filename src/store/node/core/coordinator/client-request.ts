import type { BatchedRequest } from '../../../../base/model/client-input.ts';
import type { RequestId } from '../../../../base/model/ids.ts';
import type { Operation } from '../../../../base/model/operation.ts';
import { writtenValue } from '../../../../base/model/operation.ts';
import { type Tick, type Ticks, ticks } from '../../../../base/model/time.ts';
import type { Version } from '../../../../base/model/version.ts';
import type { CoreEffects } from '../effect.ts';
import type { Records } from '../replica/records.ts';
import type { CoreSettings } from '../settings.ts';
import { createTimerId } from '../timer.ts';

/** A client operation together with its timing, as passed to the protocol that coordinates it. */
export interface ClientRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  /** The arrival time by this node's clock. Values that had expired by then are treated as absent. */
  readonly receivedAt: Tick;
  /** The time by which the client gets a reply. Unchanged if the operation moves to another protocol. */
  readonly deadline: Tick;
  /** How much longer than that the client waits. An attempt that cannot be repeated gets this time too. */
  readonly extraTicks: Ticks;
  /** Set for a put that moves to consensus although a replica may have stored it: its version there. */
  readonly sentVersion?: Version | undefined;
}

export function createClientRequest(
  { request, operation, timeouts }: BatchedRequest,
  settings: CoreSettings,
  records: Records,
  now: Tick,
): ClientRequest {
  const usualTicks = settings.operationTimeoutTicks + estimateTransferTicks(operation, records);
  const attemptTicks = Math.max(usualTicks, timeouts?.attempt ?? 0);
  const extraTicks = Math.max(0, (timeouts?.total ?? 0) - attemptTicks) as Ticks;
  return { request, operation, receivedAt: now, deadline: (now + attemptTicks) as Tick, extraTicks };
}

/** Restarts the timer of a request with its `extraTicks`. Returns false if they have been used up. */
export function useExtraTicks(
  pending: { readonly request: RequestId; extraTicks: Ticks },
  effects: CoreEffects,
): boolean {
  if (pending.extraTicks === 0) return false;
  effects.setTimer(createTimerId('operation', pending.request), pending.extraTicks);
  pending.extraTicks = ticks(0);
  return true;
}

/** The minimum throughput assumed for networks and disks. With 1 ms ticks, this is about 4 MB/s. */
const CHARACTERS_PER_TICK = 4_096;

/** Returns the extra time that an operation gets for what it writes, or for this node's value of the key that it reads. */
export function estimateTransferTicks(operation: Operation, records: Records): Ticks {
  return getTransferTicks(writtenValue(operation)?.length ?? records.getOutline(operation.key)?.valueLength);
}

/** Returns the extra time for sending and storing a large value. */
export function getTransferTicks(valueLength: number | null | undefined): Ticks {
  return ticks(Math.floor((valueLength ?? 0) / CHARACTERS_PER_TICK));
}
