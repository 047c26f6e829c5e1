import { HistoryError } from '../../check/history/history-error.ts';
import { CustomProtocolError } from '../../hosted/protocol/custom-protocol-error.ts';
import { ScenarioError } from '../../scenario/scenario-error.ts';
import { fetchProtocol } from './fetch-protocol.ts';
import { Session } from './session.ts';
import type { OpenedRun, RunRequest, Simulator } from './simulator.ts';
import type { ThreadReply, ThreadRequest } from './simulator-thread.ts';

/** The id of the call that is being handled. */
let current = 0;

/** The simulator of this thread. It has no access to the page. */
const session: Simulator = new Session((progress) =>
  postMessage({ id: current, progress } satisfies ThreadReply),
);

addEventListener(
  'message',
  async ({ data: { id, method, words: parameters } }: MessageEvent<ThreadRequest>) => {
    if (method === 'open') await fetchProtocol(parameters[0] as RunRequest);
    current = id;
    const answer = callSession(method, parameters);
    postMessage({ id, ...answer } satisfies ThreadReply, {
      transfer: method === 'open' ? transferableColumns(answer.ok) : [],
    });
  },
);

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

/** The buffers of an event log. They are transferred to the page, not copied, since this thread no longer reads them. */
function transferableColumns(opened: unknown): ArrayBuffer[] {
  if (opened === undefined) return [];
  const { log } = (opened as OpenedRun).film;
  return [log.kind, log.tick, log.node, log.peer, log.message, log.partner].map((column) => column.buffer);
}
