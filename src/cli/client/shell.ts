import { createInterface } from 'node:readline';
import type { Answer } from '../../client/answer.ts';
import type { Client } from '../../client/client.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { out } from '../output.ts';
import { PAGE_FORMATS } from './format-pages.ts';
import { findProblem, formatResponse, parseTypedValue, sendRequest } from './request.ts';

const HELP = 'insert KEY VALUE · get KEY · delete KEY · info · ring · times · exit';

/** Maps each timed command to its row label in the `times` table. */
const TIMED_REQUESTS = new Map([
  ['insert', 'insertion'],
  ['put', 'insertion'],
  ['get', 'retrieval'],
  ['delete', 'deletion'],
]);

/** Formatters for the commands whose response is printed as a table. */
const RESPONSE_FORMATTERS = new Map([
  ['info', PAGE_FORMATS.status],
  ['ring', PAGE_FORMATS.ring],
]);

/**
 * Implements the `shell` command: a REPL for a running cluster that runs until `exit` or end of input, then
 * prints latencies.
 */
export async function shell(client: Client): Promise<ExitStatus> {
  const isInteractive = process.stdin.isTTY === true;
  const lines = createInterface({ input: process.stdin });
  const prompt = () => (isInteractive ? out.write('orrery> ') : undefined);
  if (isInteractive) out.line(HELP);
  const times = new RequestTimes();
  prompt();
  for await (const line of lines) {
    const [command = '', key = '', ...rest] = line.trim().split(/\s+/);
    if (command === 'exit' || command === 'quit') break;
    if (command === 'times') out.line(times.format().join('\n'));
    else if (command !== '') await runLine(client, command, key, rest.join(' '), times);
    prompt();
  }
  lines.close();
  for (const line of times.format()) out.line(line);
  return EXIT.holds;
}

async function runLine(
  client: Client,
  command: string,
  key: string,
  value: string,
  times: RequestTimes,
): Promise<void> {
  const send = createRequest(client, command, key, value);
  if (send === undefined) return out.line(HELP);
  const startedAt = performance.now();
  try {
    const { body } = await sendRequest(send);
    const durationMs = performance.now() - startedAt;
    const timedKind = TIMED_REQUESTS.get(command);
    if (timedKind !== undefined) times.add(timedKind, durationMs);
    const text = findProblem(body) ?? formatResponse(body, RESPONSE_FORMATTERS.get(command));
    // The duration follows a one-line response on the same line, and a table on its own line.
    out.line(`${text}${text.includes('\n') ? '\n' : '  '}(${durationMs.toFixed(1)} ms)`);
  } catch (error) {
    out.line(error instanceof Error ? error.message : String(error));
  }
}

/**
 * Returns a function that sends the command's request, or `undefined` if the command is unknown or
 * incomplete.
 */
function createRequest(
  client: Client,
  command: string,
  key: string,
  value: string,
): (() => Promise<Answer>) | undefined {
  switch (command) {
    case 'insert':
    case 'put':
      return key === '' || value === '' ? undefined : () => client.put(key, parseTypedValue(value));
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
class RequestTimes {
  readonly #durations = new Map<string, number[]>();

  add(kind: string, durationMs: number): void {
    const durations = this.#durations.get(kind);
    if (durations === undefined) this.#durations.set(kind, [durationMs]);
    else durations.push(durationMs);
  }

  /** Formats a table with one row per kind of request. Empty if there were no requests. */
  format(): readonly string[] {
    if (this.#durations.size === 0) return [];
    const header = formatRow('', 'times', 'mean', 'median', 'slowest');
    const rows = [...this.#durations].map(([kind, durations]) => {
      const sorted = durations.toSorted((a, b) => a - b);
      const mean = durations.reduce((sum, duration) => sum + duration, 0) / durations.length;
      const median = sorted[Math.floor(sorted.length / 2)] ?? 0;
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
