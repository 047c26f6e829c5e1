import { splitCommand } from '../../../systems/process/command-words.ts';
import { type Framing, ROUTE_NAMES, type TcpApi, type TextRoute } from '../../plan/store-api.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import { TOO_LONG } from '../node/http/store-routes.ts';
import { listLines, SERVER_ERROR } from '../responses/response-kind.ts';
import { decodeCacheResponse, encodeRespArray, isOneRespValue } from './cache-protocols.ts';
import { type ConnectionPool, type Lease, SocketLink } from './connection-pool.ts';
import { Dialogue, type Question } from './dialogue.ts';
import { type Deliver, fillLines, refuseLineBreak, type TemplateRequest } from './template-transport.ts';

const NEWLINES = { lf: '\n', crlf: '\r\n', none: '' } as const;
/** In a baseline, a server that has been silent for this long has no greeting, or has ended it. */
const GREETING_PAUSE_MS = 100;

/**
 * A connection is kept only after a response that states its own length, and only if no route has a second line, which
 * might select a database or begin a transaction.
 */
export function deliverOverTcp(
  kernel: Kernel,
  process: KernelProcess,
  api: TcpApi,
  connections: ConnectionPool<SocketLink>,
): Deliver<TextRoute> {
  const isStateless = ROUTE_NAMES.every((name) => listLines(api[name]?.send ?? '').length <= 1);
  return (request, onEnd) => {
    const { host, port, context, isFamiliar, getRemainingMs } = request;
    const lines = fillLines(request);
    if (lines === undefined) return refuseLineBreak(request, onEnd);
    const framing: Framing = { ...request.framing, ...api };
    const sent = `${lines.join('\n')} to ${kernel.names.getName(host)}:${port}`;
    let latest: Dialogue | undefined;
    const send = (lease: Lease<SocketLink>): (() => void) => {
      const [{ socket }, dialogue] = [lease.link, new Dialogue(process, GREETING_PAUSE_MS)];
      latest = dialogue;
      let hasResponse = false;
      const fail = (error: string): void => {
        dialogue.end();
        if (!hasResponse && !lease.retry()) onEnd({ sent, error, isUnsent: !dialogue.hasGreeted });
      };
      const question: Question = {
        framing,
        lines,
        isFamiliar,
        getRemainingMs,
        send: () => socket.write(Buffer.from(encode(request, lines, framing)).toString('latin1'), () => {}),
        decode: (bytes) => decodeCacheResponse(bytes, lines[0]?.startsWith('*') ? 1 : lines.length),
        onResponse: (response, seen) => {
          hasResponse = true;
          const isPlain = isStateless && !seen.greeting && framing.end !== 'unknown';
          if (isPlain && response.status !== SERVER_ERROR && isOneRespValue(dialogue.bytes)) lease.keep();
          else lease.close();
          onEnd({ sent, response, framing: seen });
        },
      };
      socket.handler = {
        onOpen: () => dialogue.ask(question),
        onData: (bytes) => {
          if (dialogue.add(bytes)) return true;
          dialogue.cancel();
          lease.close();
          onEnd({ sent, ...TOO_LONG });
          return true;
        },
        onEnd: () => fail('a closed connection'),
        onError: fail,
      };
      if (lease.isReused) dialogue.ask(question);
      return () => dialogue.cancel();
    };
    const open = (): SocketLink => new SocketLink(kernel.tcp.connect(process, { host }, port));
    const abort = connections.send({
      host,
      port,
      isRead: request.operation.kind === 'read',
      context,
      open,
      send,
    });
    return () => {
      request.recordUnfinished(sent, latest?.text ?? '');
      abort();
    };
  };
}

function encode(
  { route, fill }: TemplateRequest<TextRoute>,
  lines: readonly string[],
  { resp, newline = 'lf' }: Framing,
): string {
  if (!resp) return lines.join(NEWLINES[newline] || '\n') + NEWLINES[newline];
  return listLines(route.send)
    .map((line) => encodeRespArray(splitCommand(line).map((word) => fill(word))))
    .join('');
}
