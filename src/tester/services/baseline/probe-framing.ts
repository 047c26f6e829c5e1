/** Finds out how a store that speaks lines wants its requests, and how its responses end. */

import type { Script } from '../../../base/lib/script.ts';
import type { Framing } from '../../plan/store-api.ts';
import { SERVER_ERROR, type StoreExchange } from '../responses/response-kind.ts';

/** Reads a key that was never written, at every host. */
type ReadAll = (framing: Framing) => Script<readonly StoreExchange[]>;

/** Returns the framing for further probes. A server that takes LF responds to CRLF too, and mostly ends its own lines as it wants them. */
export function* probeRequests(readAll: ReadAll, first: readonly StoreExchange[]): Script<Framing> {
  const newline = first.find(({ framing }) => framing)?.framing?.newline ?? 'lf';
  const isServed = ({ response }: StoreExchange): boolean =>
    response !== undefined && response.status !== SERVER_ERROR;
  const isRespError = first.some(({ response }) => response) && !first.some(isServed);
  const candidate: Framing = { newline, end: 'unknown', ...(isRespError && { resp: true }) };
  if (newline !== 'none' && !isRespError) return candidate;
  return (yield* readAll(candidate)).some(isServed)
    ? candidate
    : { newline: isRespError ? 'crlf' : 'lf', end: 'unknown' };
}

/** Returns what all of these exchanges have in common. */
export function learnFraming(ofRequests: Framing, exchanges: readonly StoreExchange[]): Framing {
  const seen = exchanges.flatMap(({ framing }) => framing ?? []);
  const [end = 'line', otherEnd] = new Set(seen.map((one) => one.end));
  const prompts = seen.flatMap(({ prompt }) => prompt ?? []);
  const prompt = prompts.length === seen.length ? mergePrompts(prompts) : undefined;
  const isClear =
    otherEnd === undefined && new Set(seen.map(({ greeting }) => prompt ?? greeting)).size === 1;
  return {
    ...ofRequests,
    greeting: seen.length === 0 ? 0 : Math.min(...seen.map(({ greeting = 0 }) => greeting)),
    ...(prompt && { prompt }),
    end: isClear ? end : 'pause',
  };
}

/** A word that differs, such as the host's role, becomes a star. */
function mergePrompts(prompts: readonly string[]): string | undefined {
  return prompts[0]?.replace(/\w+/g, (word) =>
    prompts.every((prompt) => prompt.includes(word)) ? word : '*',
  );
}
