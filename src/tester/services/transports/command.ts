import { LIMITS } from '../../../base/lib/limits.ts';
import { quoteWord, splitCommand } from '../../../systems/process/command-words.ts';
import type { TextRoute } from '../../plan/store-api.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { CommandListener } from '../native/command-listener.ts';
import { TOO_LONG } from '../node/http/store-routes.ts';
import { isJsonDocument, SERVER_ERROR, SUCCESS } from '../responses/response-kind.ts';
import { fillTemplate, type SentOperation } from '../responses/templates.ts';
import { ClientTraffic } from './client-traffic.ts';
import { decodeOutput } from './dialogue.ts';
import type { Deliver, TemplateRequest } from './template-transport.ts';

/** A store's own client, as a process on the workload's host. */
export interface ClientProcess {
  type(text: string): void;
  kill(): void;
}

export type StartClient = (
  words: readonly string[],
  listener: CommandListener,
  hasTerminal?: boolean,
) => ClientProcess;

/** A shell reports a program that a signal has ended by this status and above. */
const KILLED_STATUS = 128;

/** Runs a command for each request. */
export function deliverByCommand(process: KernelProcess, start: StartClient): Deliver<TextRoute> {
  return (request, onEnd) => {
    const words = fillCommandWords(request.route.send, request);
    const traffic = new ClientTraffic(request);
    let [output, stdout] = ['', ''];
    const sent = words.map(quoteWord).join(' ');
    const endAtLimit = (): void => {
      client.kill();
      onEnd({ sent, ...TOO_LONG });
    };
    const client = start(words, {
      onOutput: (bytes, isError) => {
        if (output.length > LIMITS.response) return;
        output += bytes;
        if (!isError) stdout += bytes;
        if (output.length > LIMITS.response) process.post(endAtLimit);
      },
      onRead: (host) => traffic.addRead(host),
      onWrite: (connection, bytes) => traffic.addWrite(connection, bytes),
      onEnd: (end) => {
        if (end.kind === 'output-limit' || output.length > LIMITS.response) return process.post(endAtLimit);
        const code = end.kind === 'exit' ? end.status : KILLED_STATUS;
        // Many clients print their result through a logger, and so to standard error.
        const printed = decodeOutput(code === 0 && isJsonDocument(stdout) ? stdout : output);
        const body = `${printed}\n${end.kind === 'exit' ? '' : end.text}`.trim();
        const status = code === 0 ? SUCCESS : SERVER_ERROR;
        onEnd(traffic.toDelivery(sent, { status, code, body }));
      },
    });
    return () => {
      request.recordUnfinished(sent, decodeOutput(output));
      client.kill();
    };
  };
}

/** A key or value stays one word, also in the script of `sh -c`. */
export function fillCommandWords(
  template: string,
  { fillTarget, operation }: TemplateRequest<unknown>,
): readonly string[] {
  return splitCommand(fillTarget(template)).map((word, index, words) => {
    const isScript =
      /^-\w*c$/.test(words[index - 1] ?? '') &&
      words.slice(0, index).some((earlier) => /(?:^|\/)(?:ba|da|z)?sh$/.test(earlier));
    return isScript ? fillScript(word, operation) : fillTemplate(word, operation);
  });
}

/** Leaves the quotes around a placeholder for the time of its text. */
function fillScript(script: string, operation: SentOperation): string {
  return script.replace(/'[^']*'|"(?:[^"\\]|\\.)*"|(?:[^'"\\]|\\.)+/gs, (part) => {
    const quote = /^['"]/.test(part) ? part.charAt(0) : '';
    return fillTemplate(part, operation, (text) =>
      quoteWord(text) === text ? text : quote + quoteWord(text) + quote,
    );
  });
}
