import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { readLines } from '../../../base/os/read-stream.ts';
import { UserError } from '../../../base/os/user-error.ts';
import { addToList } from '../../../check/collections.ts';
import type { Answer } from '../../client/answer.ts';
import type { Client } from '../../client/client.ts';
import { out } from './escaped-output.ts';
import { RESPONSE_FORMATS } from './format-responses.ts';
import {
  findProblemMessage,
  formatResponse,
  hasUnknownOutcome,
  parseValueArgument,
  withRequestErrors,
} from './request.ts';

const HELP = 'insert KEY VALUE · get KEY · delete KEY · info · ring · times · exit';

/** Maps each timed command to its row label in the table that `times` prints. */
const LATENCY_LABELS = new Map([
  ['insert', 'insertion'],
  ['put', 'insertion'],
  ['get', 'retrieval'],
  ['delete', 'deletion'],
]);

/** Formatters for the commands whose response is printed as a table. */
const RESPONSE_FORMATTERS = new Map([
  ['info', RESPONSE_FORMATS.status],
  ['ring', RESPONSE_FORMATS.ring],
]);

/** Implements `shell`: a REPL for a running cluster. At `exit` or the end of input, it prints latencies. */
export async function shell(client: Client): Promise<ExitStatus> {
  const isInteractive = process.stdin.isTTY === true;
  const lines = readLines(process.stdin, 'the standard input');
  const prompt = () => (isInteractive ? out.write('orrery> ') : undefined);
  if (isInteractive) out.line(HELP);
  const latencies = new RequestLatencies();
  let isInDoubt = false;
  prompt();
  for await (const line of lines) {
    // The value is the rest of the line, with its own spaces.
    const [, command = '', key = '', value = ''] = /^(\S*)\s*(\S*)\s*(.*)$/s.exec(line.trim()) ?? [];
    if (command === 'exit' || command === 'quit') break;
    if (command === 'times') out.line(latencies.format().join('\n'));
    else if (command !== '' && (await runLine(client, command, key, value, latencies)) === 'unknown')
      isInDoubt = true;
    prompt();
  }
  out.lines(latencies.format());
  return isInDoubt ? EXIT.undecided : EXIT.ok;
}

/** Returns `unknown` if a write may have happened. */
async function runLine(
  client: Client,
  command: string,
  key: string,
  value: string,
  latencies: RequestLatencies,
): Promise<'unknown' | undefined> {
  const send = createSender(client, command, key, value);
  if (send === undefined) return void out.line(HELP);
  const startedAt = performance.now();
  try {
    const { body } = await withRequestErrors(send);
    const durationMs = performance.now() - startedAt;
    const label = LATENCY_LABELS.get(command);
    if (label !== undefined) latencies.add(label, durationMs);
    const text = findProblemMessage(body) ?? formatResponse(body, RESPONSE_FORMATTERS.get(command));
    // The duration follows a one-line response on the same line, and a table on its own line.
    out.line(`${text}${text.includes('\n') ? '\n' : '  '}(${durationMs.toFixed(1)} ms)`);
    return command !== 'get' && hasUnknownOutcome(body) ? 'unknown' : undefined;
  } catch (error) {
    out.line(error instanceof Error ? error.message : String(error));
    return error instanceof UserError && error.status === EXIT.undecided ? 'unknown' : undefined;
  }
}

/** Returns a function that sends a command's request, or `undefined` if it is unknown or incomplete. */
function createSender(
  client: Client,
  command: string,
  key: string,
  value: string,
): (() => Promise<Answer>) | undefined {
  switch (command) {
    case 'insert':
    case 'put':
      return key === '' || value === '' ? undefined : () => client.put(key, parseValueArgument(value));
    case 'get':
      return key === '' ? undefined : () => client.get(key);
    case 'delete':
      return key === '' ? undefined : () => client.delete(key);
    case 'info':
      return () => client.ask('GET', '/status');
    case 'ring':
      return () => client.ask('GET', '/ring');
    default:
      return undefined;
  }
}

/** Collects request latencies in milliseconds, grouped by kind. */
class RequestLatencies {
  readonly #durations = new Map<string, number[]>();

  add(kind: string, durationMs: number): void {
    addToList(this.#durations, kind, durationMs);
  }

  /** Formats a table with one row per kind of request. Empty if there were no requests. */
  format(): readonly string[] {
    if (this.#durations.size === 0) return [];
    const header = formatRow('', 'times', 'mean', 'median', 'slowest');
    const rows = [...this.#durations].map(([kind, durations]) => {
      const sorted = durations.toSorted((a, b) => a - b);
      const mean = durations.reduce((sum, duration) => sum + duration, 0) / durations.length;
      const middle = (sorted.length - 1) / 2;
      const median = ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
      const slowest = sorted.at(-1) ?? 0;
      const cells = [mean, median, slowest].map((durationMs) => `${durationMs.toFixed(1)} ms`);
      return formatRow(kind, String(durations.length), ...cells);
    });
    return [header, ...rows];
  }
}

function formatRow(kind: string, ...cells: readonly string[]): string {
  return kind.padEnd(10) + cells.map((cell) => cell.padStart(10)).join('');
}
