import { isServed, type Reading, readResponse } from '../../sim/clients/responses/interpret.ts';
import type { StoreExchange, StoreResponse } from '../../sim/clients/responses/response-kind.ts';
import { listLines } from '../../sim/clients/responses/response-kind.ts';
import type { Encode } from '../../sim/clients/responses/templates.ts';
import { escapeJson, fillTemplate } from '../../sim/clients/responses/templates.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { RequestContext, Transport } from '../../sim/kernel/program.ts';
import { replyOnce } from '../../sim/kernel/program.ts';
import { fillForTarget } from '../../sim/scenario/placeholders.ts';
import type { ClientRequest } from '../../sim/scenario/protocol.ts';
import type { Framing, ResponseRules, Routes, TextRoute } from '../../sim/scenario/store-api.ts';
import { nameRoute } from '../../sim/scenario/store-api.ts';
import { DEFAULT_PORT, NO_EFFECT, UNKNOWN } from '../node/http/store-routes.ts';

/** One operation on its way to a host. */
export interface TemplateRequest<Route> {
  readonly route: Route;
  readonly operation: ClientRequest;
  readonly host: number;
  readonly port: number;
  readonly context: RequestContext;
  readonly clock: Pick<Kernel, 'now'>;
  readonly framing: Framing | undefined;
  fillTarget(template: string): string;
  /** Fills in the placeholders of the host, and then those of the operation. */
  fill(template: string, encode?: Encode): string;
  /** Whether a response is a result, or an error that the baseline has seen. */
  isFamiliar(response: StoreResponse): boolean;
  /** Returns how long the client will still wait. */
  getRemainingMs(): number;
  /** Call this each time that a write is sent again. */
  onResend(): void;
  /** Logs what has come instead of a whole response, when the request is aborted. */
  recordUnfinished(sent: string, received: string): void;
}

/** `sent` and `error` are for people. With `isUnsent`, no byte of the request has left the host. */
export type Delivery = { readonly sent: string } & (
  | (Omit<StoreExchange, 'text'> & { readonly response: StoreResponse })
  | { readonly error: string; readonly isUnsent?: boolean }
);

/** Returns what aborts the request. */
export type Deliver<Route> = (
  request: TemplateRequest<Route>,
  onEnd: (delivery: Delivery) => void,
) => () => void;

const MAX_QUOTED_LENGTH = 200;
const RESEND_WARNING =
  'the client sends some writes more than once, so a stale read of their values cannot be told from a late repetition';

export function createTemplateTransport<Route extends ResponseRules>(
  kernel: Kernel,
  routes: Routes<Route>,
  deliver: Deliver<Route>,
): Transport {
  const send: Transport['send'] = (operation, { host }, reply, context = {}) => {
    const { learned, onResend, deadline = Infinity } = context;
    const route = routes[nameRoute(operation)];
    const interpret = (response: StoreResponse): Reading | undefined =>
      route && readResponse(route, operation, response, context);
    let wasResent = false;
    const finish = (delivery: Delivery): void => {
      const received = 'error' in delivery ? delivery.error : formatResponse(delivery.response);
      const text = `${quoteText(delivery.sent)} gets ${received}`;
      const reading = 'error' in delivery ? undefined : interpret(delivery.response);
      const answer = 'error' in delivery && delivery.isUnsent ? NO_EFFECT : reading?.answer;
      if (!isServed(operation, answer))
        kernel.record({ kind: 'process-remark', text, failed: operation.kind });
      // The refusal of a second attempt says nothing about the first.
      reply(wasResent && answer?.kind !== 'ok' ? UNKNOWN : (answer ?? UNKNOWN), {
        ...delivery,
        guess: reading?.guess,
        text,
        received,
      });
    };
    if (route === undefined) {
      const sent = `a ${operation.kind} of ${operation.key}`;
      finish({
        sent,
        error: `not sent, since the workload states no ${nameRoute(operation)}`,
        isUnsent: true,
      });
      return () => {};
    }
    const { names } = kernel;
    const port = names.plans[host - 1]?.process?.port ?? DEFAULT_PORT;
    const request: TemplateRequest<Route> = {
      route,
      operation,
      host,
      port,
      context,
      clock: kernel,
      framing: learned?.framing,
      fillTarget: (template) => fillForTarget(template, names, host, port),
      fill: (template, encode) => fillTemplate(request.fillTarget(template), operation, encode),
      isFamiliar: (response) => {
        const { answer, basis } = interpret(response) ?? {};
        return answer !== undefined || basis === 'learned' || basis === 'stated';
      },
      getRemainingMs: () => deadline - kernel.now,
      recordUnfinished: (sent, received) => {
        if (received.trim() !== '')
          kernel.record({
            kind: 'process-remark',
            text: `${quoteText(sent)} times out after: ${quoteText(received)}`,
            failed: operation.kind,
          });
      },
      onResend: () => {
        wasResent = true;
        if (onResend !== undefined) kernel.recordOnce({ kind: 'warned', text: RESEND_WARNING });
        onResend?.();
      },
    };
    return deliver(request, replyOnce(finish));
  };
  return { send };
}

export function formatResponse({ code, body }: StoreResponse): string {
  const status = typeof code === 'number' ? code !== 0 && `the exit status ${code}` : code;
  return [status, quoteText(body)].filter(Boolean).join(': ') || 'an empty response';
}

/** The end of a client's output says most. */
function quoteText(text: string): string {
  const line = listLines(text).join(' | ');
  const half = MAX_QUOTED_LENGTH / 2;
  return line.length > MAX_QUOTED_LENGTH ? `${line.slice(0, half)}…${line.slice(-half)}` : line;
}

/** Returns undefined if a key or value would begin a line, and so a request, of its own. */
export function fillLines({ route, fill }: TemplateRequest<TextRoute>): readonly string[] | undefined {
  const lines = splitLines(route.send).map((line) => fill(line, isJsonText(line) ? escapeJson : String));
  return lines.some((line) => /[\r\n]/.test(line)) ? undefined : lines;
}

function splitLines(template: string): readonly string[] {
  return template.replace(/\r?\n$/, '').split(/\r?\n/);
}

function isJsonText(template: string): boolean {
  return /^\s*[[{]\s*"/.test(template);
}

export function refuseLineBreak(
  { route }: TemplateRequest<TextRoute>,
  onEnd: (delivery: Delivery) => void,
): () => void {
  onEnd({ sent: route.send, error: 'not sent, since its key or value has a line break', isUnsent: true });
  return () => {};
}
