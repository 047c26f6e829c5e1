import { listLines } from '../../sim/clients/responses/response-kind.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { KernelProcess } from '../../sim/kernel/process.ts';
import type { Framing, TcpApi, TextRoute } from '../../sim/scenario/store-api.ts';
import { splitCommand } from '../native/command-words.ts';
import { decodeCacheResponse, encodeRespArray } from './cache-protocols.ts';
import type { Question } from './dialogue.ts';
import { Dialogue } from './dialogue.ts';
import type { Deliver, TemplateRequest } from './template-transport.ts';
import { fillLines, refuseLineBreak } from './template-transport.ts';

const NEWLINES = { lf: '\n', crlf: '\r\n', none: '' } as const;
/** In a baseline, a server that has been silent for this long has no greeting, or has ended it. */
const GREETING_PAUSE_MS = 100;

/** Each request has a connection of its own, since many servers serve only one request, or one client at a time. */
export function deliverOverTcp(kernel: Kernel, process: KernelProcess, api: TcpApi): Deliver<TextRoute> {
  return (request, onEnd) => {
    const { host, port, isFamiliar, getRemainingMs } = request;
    const lines = fillLines(request);
    if (lines === undefined) return refuseLineBreak(request, onEnd);
    const framing: Framing = { ...request.framing, ...api };
    const sent = `${lines.join('\n')} to ${kernel.names.getName(host)}:${port}`;
    const socket = kernel.tcp.connect(process, { host }, port);
    const dialogue = new Dialogue(process, GREETING_PAUSE_MS);
    const close = (): void => {
      dialogue.cancel();
      socket.close();
    };
    const fail = (error: string): void => {
      dialogue.end();
      close();
      onEnd({ sent, error, isUnsent: !dialogue.hasGreeted });
    };
    const question: Question = {
      framing,
      lines,
      isFamiliar,
      getRemainingMs,
      send: () => socket.write(Buffer.from(encode(request, lines, framing)).toString('latin1'), () => {}),
      decode: (bytes) => decodeCacheResponse(bytes, lines[0]?.startsWith('*') ? 1 : lines.length),
      onResponse: (response, seen) => {
        close();
        onEnd({ sent, response, framing: seen });
      },
    };
    socket.handler = {
      onOpen: () => dialogue.ask(question),
      onData: (bytes) => {
        dialogue.add(bytes);
        return true;
      },
      onEnd: () => fail('a closed connection'),
      onError: fail,
    };
    return () => {
      request.recordUnfinished(sent, dialogue.text);
      close();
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
