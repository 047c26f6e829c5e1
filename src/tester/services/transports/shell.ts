import { quoteWord } from '../../../systems/process/command-words.ts';
import type { CommandApi, TextRoute } from '../../plan/store-api.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { CommandListener } from '../native/command-listener.ts';
import type { ProgramEnd } from '../native/program-end.ts';
import { TOO_LONG } from '../node/http/store-routes.ts';
import { SERVER_ERROR } from '../responses/response-kind.ts';
import { ClientTraffic } from './client-traffic.ts';
import { type ClientProcess, fillCommandWords, type StartClient } from './command.ts';
import { Dialogue } from './dialogue.ts';
import { type Deliver, fillLines, formatResponse, refuseLineBreak } from './template-transport.ts';

/** In a baseline, a REPL that has been silent for this long has started. */
const GREETING_PAUSE_MS = 1500;
/** A start may take longer than a request may, so it goes on after a timeout, for this long. */
const MAX_START_MS = 15_000;

/** A running REPL. */
interface Shell {
  readonly commandLine: string;
  readonly startTick: number;
  readonly dialogue: Dialogue;
  readonly client: ClientProcess;
  /** Set while it serves a request. */
  user?: { readonly traffic: ClientTraffic; readonly onExit: (end: ProgramEnd) => void } | undefined;
}

/** Types each request into an idle REPL, and starts one if there is none. */
export function deliverByShell(
  kernel: Kernel,
  process: KernelProcess,
  api: CommandApi & { readonly shell: string },
  start: StartClient,
): Deliver<TextRoute> {
  const shells = new Set<Shell>();
  const open = (words: readonly string[], commandLine: string): Shell => {
    const dialogue = new Dialogue(process, GREETING_PAUSE_MS);
    const listener: CommandListener = {
      onOutput: (bytes) =>
        process.post(() => {
          if (dialogue.add(bytes)) return;
          shell.client.kill();
          listener.onEnd({ kind: 'output-limit', text: TOO_LONG.error }, '');
        }),
      onRead: (host) => dialogue.hasGreeted && shell.user?.traffic.addRead(host),
      onWrite: (connection, bytes) => dialogue.hasGreeted && shell.user?.traffic.addWrite(connection, bytes),
      onEnd: (end) => {
        shells.delete(shell);
        process.post(() => {
          if (end.kind === 'output-limit') dialogue.cancel();
          else dialogue.end();
          shell.user?.onExit(end);
        });
      },
    };
    const shell: Shell = {
      commandLine,
      startTick: kernel.now,
      dialogue,
      client: start(words, listener, true),
    };
    shells.add(shell);
    return shell;
  };

  return (request, onEnd) => {
    const lines = fillLines(request);
    if (lines === undefined) return refuseLineBreak(request, onEnd);
    const words = fillCommandWords(api.shell, request);
    const commandLine = words.map(quoteWord).join(' ');
    const shell =
      [...shells].find((one) => one.commandLine === commandLine && !one.user) ?? open(words, commandLine);
    const { dialogue, client } = shell;
    const [sent, traffic] = [`${lines.join('\n')} in ${commandLine}`, new ClientTraffic(request)];
    const release = (isReusable: boolean): void => {
      if (shell.user?.traffic !== traffic) return;
      shell.user = undefined;
      dialogue.cancel();
      if (!isReusable && shells.delete(shell)) client.kill();
    };
    const onExit = (end: ProgramEnd): void => {
      if (end.kind === 'output-limit') return onEnd({ sent, ...TOO_LONG });
      const error = `no response, but ${formatResponse({ status: SERVER_ERROR, code: end.text, body: dialogue.text })}`;
      onEnd({ sent, error, isUnsent: !dialogue.hasGreeted });
    };
    shell.user = { traffic, onExit };
    dialogue.ask({
      framing: { ...request.framing, ...api },
      lines,
      isFamiliar: request.isFamiliar,
      getRemainingMs: request.getRemainingMs,
      send: () => client.type(`${lines.join('\n')}\n`),
      onResponse: (response, framing) => {
        const delivery = traffic.toDelivery(sent, response);
        // After another response it may have lost its connection for good, or may still be retrying.
        release(
          'response' in delivery && (request.isFamiliar(response) || request.framing?.end === 'unknown'),
        );
        onEnd('response' in delivery ? { ...delivery, framing } : delivery);
      },
    });
    return () => {
      request.recordUnfinished(sent, dialogue.text);
      release(!dialogue.hasGreeted && kernel.now - shell.startTick < MAX_START_MS);
    };
  };
}
