// Entry point of the simulator's web worker. It dispatches calls from `SimulatorThread` to a `Session`.

import { HistoryError } from '../../check/history/history-error.ts';
import { CustomProtocolError } from '../../hosted/protocol/custom-protocol-error.ts';
import { ScenarioError } from '../../scenario/scenario-error.ts';
import { fetchProtocol } from './fetch-protocol.ts';
import { Session } from './session.ts';
import type { OpenedRun, RunRequest, Simulator } from './simulator.ts';
import type { ThreadReply, ThreadRequest } from './simulator-thread.ts';

/** The ID of the call being handled, used to tag progress messages. */
let currentCallId = 0;

const session: Simulator = new Session((progress) =>
  postMessage({ id: currentCallId, progress } satisfies ThreadReply),
);

addEventListener(
  'message',
  async ({ data: { id, method, words: parameters } }: MessageEvent<ThreadRequest>) => {
    if (method === 'open') await fetchProtocol(parameters[0] as RunRequest);
    // Set this only after the `await`, during which other calls may have been handled.
    currentCallId = id;
    const reply = callSession(method, parameters);
    postMessage({ id, ...reply } satisfies ThreadReply, {
      transfer: method === 'open' ? listTransferables(reply.ok) : [],
    });
  },
);

/**
 * Calls a method and converts its result or error into a reply, separating invalid input from internal
 * errors.
 */
function callSession(method: keyof Simulator, parameters: readonly unknown[]): Omit<ThreadReply, 'id'> {
  try {
    return { ok: Reflect.apply(session[method], session, parameters) };
  } catch (error) {
    if (
      error instanceof ScenarioError ||
      error instanceof CustomProtocolError ||
      error instanceof HistoryError
    )
      return { mistake: error.message };
    return { bug: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

/**
 * Returns the event log's buffers. They are transferred instead of copied, since the worker no longer reads
 * them.
 */
function listTransferables(opened: unknown): ArrayBuffer[] {
  if (opened === undefined) return [];
  const { log } = (opened as OpenedRun).film;
  return [log.kind, log.tick, log.node, log.peer, log.message, log.partner].map((column) => column.buffer);
}
