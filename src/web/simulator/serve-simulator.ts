// The simulator's web worker. It dispatches calls from `SimulatorThread` to a `Session`, here or in `orrery play`.

import { attempt } from '../../base/lib/attempt.ts';
import { HistoryError } from '../../check/history/history-error.ts';
import { buildRequested, readRequested } from '../../runner/report/session/build-requested.ts';
import { parseReply } from '../../runner/report/session/reply-json.ts';
import { Session } from '../../runner/report/session/session.ts';
import type { OpenedRun, RunRequest, Simulator } from '../../runner/report/session/simulator.ts';
import type { FileExtension } from '../../scenario/file/scenario-fields.ts';
import { ScenarioError } from '../../scenario/scenario-error.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import type { ThreadReply, ThreadRequest } from './simulator-thread.ts';

export function serveSimulator({ extension }: { readonly extension?: FileExtension }): void {
  /** The ID of the call being handled, used to tag progress messages. */
  let currentCallId = 0;
  /** Whether `orrery play` holds the run of this worker. */
  let isServed = false;

  const simulator: Simulator = new Session(
    (request) => buildRequested(request, extension),
    (progress) => postMessage({ id: currentCallId, progress } satisfies ThreadReply),
  );

  addEventListener('message', async ({ data }: MessageEvent<ThreadRequest>) => {
    const { id, method, args } = data;
    if (method === 'open') isServed = namesProtocol(args[0] as RunRequest, extension);
    const reply = isServed && method !== 'checkHistory' ? await callServer(method, args) : undefined;
    if (reply !== undefined) return postMessage({ id, ...reply });
    // Set this only after the `await`, during which other calls may have been handled.
    currentCallId = id;
    try {
      const result: unknown = Reflect.apply(simulator[method], simulator, args);
      const transfer = method === 'open' ? listLogBuffers(result as OpenedRun) : [];
      postMessage({ id, ok: result } satisfies ThreadReply, { transfer });
    } catch (error) {
      postMessage(createErrorReply(id, error));
    }
  });
}

function namesProtocol(request: RunRequest, extension: FileExtension | undefined): boolean {
  // An invalid testcase stays in this worker, which reports the lines of its mistakes.
  const parsed = attempt(() => readRequested(request, extension));
  return parsed !== undefined && (parsed.protocol ?? parsed.ownNode ?? request.protocol) !== undefined;
}

/** Returns undefined if another server has delivered the page. The run then reports that its code is not loaded. */
function callServer(method: keyof Simulator, args: readonly unknown[]): Promise<object | undefined> {
  const headers = { 'content-type': 'application/json' };
  return fetch('/session', { method: 'POST', headers, body: JSON.stringify([method, args]) })
    .then(async (response) => (response.ok ? parseReply(await response.text()) : undefined))
    .catch(() => ({
      mistake: 'orrery play does not answer; start it again, and open the address that it prints',
    }));
}

/** Reports invalid input as a `mistake`, and an internal error as a `bug`. */
function createErrorReply(id: number, error: unknown): ThreadReply {
  if (error instanceof ScenarioError)
    return {
      id,
      mistake: error.message,
      lines: [error, ...error.diagnostics].map(({ place }) => place.line),
    };
  if (error instanceof CustomProtocolError || error instanceof HistoryError)
    return { id, mistake: error.message };
  return { id, bug: error instanceof Error ? (error.stack ?? error.message) : String(error) };
}

/** These buffers are transferred instead of copied, since the worker no longer reads them. */
function listLogBuffers({ film: playback }: OpenedRun): ArrayBuffer[] {
  const { kind, tick, node, peer, message, partner } = playback.log;
  return [kind, tick, node, peer, message, partner].map((column) => column.buffer);
}
