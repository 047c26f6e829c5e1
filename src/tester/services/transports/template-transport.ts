import { removeTerminalCodes } from '../../../base/lib/terminal-codes.ts';
import type { ClientRequest } from '../../../scenario/protocol.ts';
import { ResponseLimitError } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { HostNames } from '../../plan/addresses.ts';
import { fillForTarget } from '../../plan/placeholders.ts';
import type { Framing, ResponseRules, Routes, TextRoute } from '../../plan/store-api.ts';
import { nameRoute } from '../../plan/store-api.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { type RequestContext, replyOnce, type Transport } from '../kernel/program.ts';
import { DEFAULT_PORT, NO_EFFECT, UNKNOWN } from '../node/http/store-routes.ts';
import { isServed, type Reading, readResponse } from '../responses/interpret.ts';
import { listLines, type StoreExchange, type StoreResponse } from '../responses/response-kind.ts';
import { type Encode, escapeJson, fillTemplate, type SentOperation } from '../responses/templates.ts';
import { RequestNumbers } from './request-numbers.ts';

/** One operation on its way to a host. */
export interface TemplateRequest<Route> {
  readonly route: Route;
  readonly operation: SentOperation;
  readonly host: number;
  readonly port: number;
  readonly context: RequestContext;
  readonly clock: Pick<Kernel, 'now'>;
  readonly framing: Framing | undefined;
  fillTarget(template: string): string;
  /** Fills in the placeholders of the host, and then those of the operation. */
  fill(template: string, encode?: Encode): string;
  interpret(response: StoreResponse): Reading;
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
export type Delivery = {
  readonly sent: string;
  /** Takes the place of the usual texts. `remark` is for the log, if the request fails. */
  readonly wording?: { readonly text: string; readonly received: string; readonly remark: string };
  /** Whether a write may have taken effect although it was refused in the end. */
  readonly wasRedirected?: boolean;
} & (
  | (Omit<StoreExchange, 'text' | 'received' | 'guess'> & { readonly response: StoreResponse })
  | { readonly error: string; readonly isUnsent?: boolean; readonly isTooLong?: boolean }
);

/** Returns what aborts the request. */
export type Deliver<Route> = (
  request: TemplateRequest<Route>,
  onEnd: (delivery: Delivery) => void,
) => () => void;

const MAX_QUOTED_LENGTH = 200;
const RESEND_WARNING =
  'the client sends some writes more than once, so a stale read of their values cannot be told from a late repetition';

/** Each response past the limit costs much time and memory, so this many end the run. */
const MAX_LONG_RESPONSES = 3;
/** The hosts of a run share their `names`. What is kept by them outlasts a restart of a workload's host. */
const runs = new WeakMap<HostNames, { readonly numbers: RequestNumbers; longResponseCount: number }>();

/** Returns a text if there is no route, which says so. */
type FindRoute<Route> = (operation: ClientRequest, context: RequestContext) => Route | string;

export function selectRoute<Route>(routes: Routes<Route>): FindRoute<Route> {
  return (operation) =>
    routes[nameRoute(operation)] ??
    `a ${operation.kind} of ${operation.key} gets not sent, since the workload states no ${nameRoute(operation)}`;
}

export function createTemplateTransport<Route extends ResponseRules>(
  kernel: Kernel,
  findRoute: FindRoute<Route>,
  deliver: Deliver<Route>,
): Transport {
  const { names, plan } = kernel;
  const references = plan.use === 'workload' ? plan.references : undefined;
  const run = runs.getOrInsertComputed(names, () => ({
    numbers: new RequestNumbers(),
    longResponseCount: 0,
  }));
  const send: Transport['send'] = (operation, { client: ownClient, host }, reply, context = {}) => {
    const { learned, onResend, deadline = Infinity } = context;
    const recordFailure = (text: string): void => {
      if (plan.use === 'workload') kernel.record({ kind: 'process-remark', text, failed: operation.kind });
    };
    const route = findRoute(operation, context);
    if (typeof route === 'string') {
      recordFailure(route);
      reply(NO_EFFECT, { text: route });
      return () => {};
    }
    const { client, sequence, release } = run.numbers.take(ownClient);
    const end = replyOnce<void>(release);
    const interpret = (response: StoreResponse): Reading => readResponse(route, operation, response, context);
    let wasResent = false;
    const finish = (delivery: Delivery): void => {
      end();
      const { text, received, remark } = delivery.wording ?? formatDelivery(delivery);
      if ('error' in delivery && delivery.isTooLong) {
        if (++run.longResponseCount >= MAX_LONG_RESPONSES)
          throw new ResponseLimitError(`${remark}; the run ends after ${MAX_LONG_RESPONSES} such responses`);
        kernel.record({
          kind: 'warned',
          text: `${remark}, so the request is ended and its outcome is unknown`,
        });
      }
      const reading = 'error' in delivery ? undefined : interpret(delivery.response);
      const answer = 'error' in delivery && delivery.isUnsent ? NO_EFFECT : reading?.answer;
      if (!isServed(operation, answer)) recordFailure(remark);
      // The refusal of a second attempt says nothing about the first.
      const isDoubtful = wasResent
        ? answer?.kind !== 'ok'
        : delivery.wasRedirected && !isServed(operation, answer);
      // The spread comes last, since V8 is slow to add fields to a copy.
      reply(isDoubtful ? UNKNOWN : (answer ?? UNKNOWN), {
        guess: reading?.guess,
        text,
        received,
        ...delivery,
      });
    };
    const port = names.plans[host - 1]?.process?.port ?? DEFAULT_PORT;
    const request: TemplateRequest<Route> = {
      route,
      operation: {
        placeholders: { '{client}': `${client}`, '{sequence}': `${sequence}`, ...references },
        ...operation,
      },
      interpret,
      host,
      port,
      context,
      clock: kernel,
      framing: learned?.framing,
      fillTarget: (template) => fillForTarget(template, names, host, port),
      fill: (template, encode) => fillTemplate(request.fillTarget(template), request.operation, encode),
      isFamiliar: (response) => {
        const { answer, basis } = interpret(response);
        return answer !== undefined || basis === 'learned' || basis === 'stated';
      },
      getRemainingMs: () => deadline - kernel.now,
      recordUnfinished: (sent, received) => {
        if (received.trim() !== '')
          recordFailure(`${quoteText(sent)} times out after: ${quoteText(received)}`);
      },
      onResend: () => {
        wasResent = true;
        if (onResend !== undefined) kernel.recordOnce({ kind: 'warned', text: RESEND_WARNING });
        onResend?.();
      },
    };
    const abort = deliver(request, replyOnce(finish));
    return () => {
      end();
      abort();
    };
  };
  return { send };
}

function formatDelivery(delivery: Delivery): NonNullable<Delivery['wording']> {
  const received = 'error' in delivery ? delivery.error : formatResponse(delivery.response);
  const text = `${quoteText(delivery.sent)} gets ${received}`;
  return { text, received, remark: text };
}

export function formatResponse({ code, body }: StoreResponse): string {
  const status = typeof code === 'number' ? code !== 0 && `the exit status ${code}` : code;
  return [status, quoteText(body)].filter(Boolean).join(': ') || 'an empty response';
}

/** The end of a client's output says most. */
function quoteText(text: string): string {
  const line = listLines(removeTerminalCodes(text)).join(' | ');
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
