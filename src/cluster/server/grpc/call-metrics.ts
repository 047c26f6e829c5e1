import type { EventEmitter } from 'node:events';
import { CLIENT_CLOSED_REQUEST } from '../request-counts.ts';
import { Problem } from '../rest/problem.ts';
import type { RouterOptions } from '../rest/router.ts';

/** Returns the function that records the end of a call. A call that is cancelled before then is recorded at once. */
export function startTiming(
  { recordRequest }: Pick<RouterOptions<unknown>, 'recordRequest'>,
  method: string,
  call: EventEmitter,
): (httpStatus: number) => void {
  const startedAt = performance.now();
  let isRecorded = false;
  const record = (httpStatus: number): void => {
    if (!isRecorded) recordRequest(method, httpStatus, (performance.now() - startedAt) / 1_000);
    isRecorded = true;
  };
  // grpc-js also emits this when the deadline has passed, and after every reply.
  call.on('cancelled', () => record(CLIENT_CLOSED_REQUEST));
  return record;
}

export function getHttpStatus(error: unknown): number {
  return error instanceof Problem ? error.status : 500;
}
