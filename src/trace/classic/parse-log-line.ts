import type { OperationKind } from '../../core/operation.ts';
import type { LineScanner } from './line-scanner.ts';
import { NO_MATCH } from './line-scanner.ts';
import type { LogRecord } from './log-record.ts';

const VERBS: readonly { readonly verb: OperationKind; readonly requestPrefix: string }[] = [
  { verb: 'create', requestPrefix: 'CREATE OPERATION KEY: ' },
  { verb: 'read', requestPrefix: 'READ OPERATION KEY: ' },
  { verb: 'update', requestPrefix: 'UPDATE OPERATION KEY: ' },
  { verb: 'delete', requestPrefix: 'DELETE OPERATION KEY: ' },
];

/**
 * Parses one line of a classic `dbg.log`, which has the form `ADDRESS [TICK] TEXT`.
 * @param defaultNode the node to assume if the address is missing; by default the address is required
 * @returns undefined if the line is not recognized, or if a time in its text disagrees with `[TICK]`
 */
export function parseLogLine(scanner: LineScanner, defaultNode = NO_MATCH): LogRecord | undefined {
  scanner.skipBlanks();
  const address = scanner.readNode();
  const node = address === NO_MATCH ? defaultNode : address;
  if (node === NO_MATCH) return undefined;
  scanner.skipBlanks();
  if (!scanner.skipText('[')) return undefined;
  const tick = scanner.readNumber();
  if (tick === NO_MATCH || !scanner.skipText(']')) return undefined;
  scanner.skipBlanks();
  if (scanner.skipText('server: ')) return parseAnswer(scanner, 'server', node, tick);
  if (scanner.skipText('coordinator: ')) return parseAnswer(scanner, 'coordinator', node, tick);
  if (scanner.skipText('Node ')) return parseMember(scanner, node, tick);
  for (const { verb, requestPrefix } of VERBS)
    if (scanner.skipText(requestPrefix)) return parseOperation(scanner, verb, node, tick);
  return parseStartup(scanner.readRest(), node, tick);
}

function parseStartup(text: string, node: number, tick: number): LogRecord | undefined {
  switch (text) {
    case 'APP':
      return { kind: 'app', node, tick };
    case 'APP MP2':
      return { kind: 'app-store', node, tick };
    case 'Starting up group...':
      return { kind: 'group-started', node, tick };
    case 'Trying to join...':
      return { kind: 'join-requested', node, tick };
    default:
      return undefined;
  }
}

/** Parses the text after `Node `: a failure, or `ADDRESS joined at time 12`, or the same with `removed`. */
function parseMember(scanner: LineScanner, node: number, tick: number): LogRecord | undefined {
  if (scanner.skipText('failed at time')) return parseFailure(scanner, node, tick);
  const member = scanner.readNode();
  if (member === NO_MATCH) return undefined;
  const kind = scanner.skipText(' joined at time ') ? 'joined' : 'removed';
  if (kind === 'removed' && !scanner.skipText(' removed at time ')) return undefined;
  return scanner.readNumber() === tick && scanner.atEnd ? { kind, node, tick, member } : undefined;
}

/** Accepts both `=100` and ` = 100`, because the course program spaces single and multiple failures differently. */
function parseFailure(scanner: LineScanner, node: number, tick: number): LogRecord | undefined {
  scanner.skipBlanks();
  if (!scanner.skipText('=')) return undefined;
  scanner.skipBlanks();
  return scanner.readNumber() === tick && scanner.atEnd ? { kind: 'failed', node, tick } : undefined;
}

/** Parses a result such as `read success at time 150, transID=3, key=k, value=v`. The value is optional. */
function parseAnswer(
  scanner: LineScanner,
  kind: 'server' | 'coordinator',
  node: number,
  tick: number,
): LogRecord | undefined {
  const verb = readVerb(scanner);
  if (verb === undefined) return undefined;
  const success = scanner.skipText(' success at time ');
  if (!success && !scanner.skipText(' fail at time ')) return undefined;
  if (scanner.readNumber() !== tick || !scanner.skipText(', transID=')) return undefined;
  // Other implementations may log negative transaction IDs.
  const sign = scanner.skipText('-') ? -1 : 1;
  const magnitude = scanner.readNumber();
  if (magnitude === NO_MATCH || !scanner.skipText(', key=')) return undefined;
  const transId = sign * magnitude;
  const key = scanner.readUntil(', value=');
  return key === undefined
    ? { kind, node, tick, verb, success, transId, key: scanner.readRest(), value: null }
    : { kind, node, tick, verb, success, transId, key, value: scanner.readRest() };
}

function readVerb(scanner: LineScanner): OperationKind | undefined {
  for (const { verb } of VERBS) if (scanner.skipText(verb)) return verb;
  return undefined;
}

/** Parses `k VALUE: v at time: 100`, or `k at time: 100` for a request without a value. */
function parseOperation(
  scanner: LineScanner,
  verb: OperationKind,
  node: number,
  tick: number,
): LogRecord | undefined {
  const keyBeforeValue = scanner.readUntil(' VALUE: ');
  const keyOrValue = scanner.readUntil(' at time: ');
  if (keyOrValue === undefined || scanner.readNumber() !== tick || !scanner.atEnd) return undefined;
  return keyBeforeValue === undefined
    ? { kind: 'operation', node, tick, verb, key: keyOrValue, value: null }
    : { kind: 'operation', node, tick, verb, key: keyBeforeValue, value: keyOrValue };
}
