// Entry point of the simulator's web worker. It dispatches calls from `SimulatorThread` to a `Session`.

import { HistoryError } from '../../check/history/history-error.ts';
import { ScenarioError } from '../../sim/scenario/scenario-error.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { fetchProtocol } from './fetch-protocol.ts';
import { Session } from './session.ts';
import type { OpenedRun, RunRequest, Simulator } from './simulator.ts';
import type { ThreadReply, ThreadRequest } from './simulator-thread.ts';

/** The ID of the call being handled, used to tag progress messages. */
let currentCallId = 0;

const simulator: Simulator = new Session((progress) =>
  postMessage({ id: currentCallId, progress } satisfies ThreadReply),
);

/** The names under which an earlier release had these methods. They keep working. */
const METHOD_BY_OLD_NAME: Readonly<Record<string, keyof Simulator>> = {
  words: 'describeEventRange',
  story: 'explainFinding',
  holdings: 'getKeyHistory',
  inspect: 'inspectNode',
  yaml: 'exportScenario',
};

addEventListener('message', async ({ data }: MessageEvent<ThreadRequest>) => {
  const { id, method, words: args } = data;
  // `open` is synchronous, so a custom protocol that the testcase names must be loaded before.
  if (method === 'open') await fetchProtocol(args[0] as RunRequest);
  // Set this only after the `await`, during which other calls may have been handled.
  currentCallId = id;
  try {
    const result: unknown = Reflect.apply(simulator[METHOD_BY_OLD_NAME[method] ?? method], simulator, args);
    const transfer = method === 'open' ? listLogBuffers(result as OpenedRun) : [];
    postMessage({ id, ok: result } satisfies ThreadReply, { transfer });
  } catch (error) {
    postMessage(createErrorReply(id, error));
  }
});

/** Reports invalid input as a `mistake`, and an internal error as a `bug`. */
function createErrorReply(id: number, error: unknown): ThreadReply {
  if (error instanceof ScenarioError || error instanceof CustomProtocolError || error instanceof HistoryError)
    return { id, mistake: error.message };
  return { id, bug: error instanceof Error ? (error.stack ?? error.message) : String(error) };
}

/** These buffers are transferred instead of copied, since the worker no longer reads them. */
function listLogBuffers({ film: playback }: OpenedRun): ArrayBuffer[] {
  const { kind, tick, node, peer, message, partner } = playback.log;
  return [kind, tick, node, peer, message, partner].map((column) => column.buffer);
}
