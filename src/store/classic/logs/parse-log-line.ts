import type { OperationKind } from '../../../base/model/operation.ts';
import { type LineScanner, NO_MATCH } from './line-scanner.ts';
import type { LogRecord } from './log-record.ts';

const VERBS: readonly { readonly verb: OperationKind; readonly requestPrefix: string }[] = [
  { verb: 'create', requestPrefix: 'CREATE OPERATION KEY: ' },
  { verb: 'read', requestPrefix: 'READ OPERATION KEY: ' },
  { verb: 'update', requestPrefix: 'UPDATE OPERATION KEY: ' },
  { verb: 'delete', requestPrefix: 'DELETE OPERATION KEY: ' },
];

/** The fixed texts of a node's startup. `APP` announces its membership layer, and `APP MP2` its store. */
const STARTUP_KINDS = new Map<string, 'app' | 'app-store' | 'group-started' | 'join-requested'>([
  ['APP', 'app'],
  ['APP MP2', 'app-store'],
  ['Starting up group...', 'group-started'],
  ['Trying to join...', 'join-requested'],
]);

/**
 * Parses one line of `dbg.log`, the log of the university course whose testcases Orrery runs. A line has the
 * form `ADDRESS [TICK] TEXT`.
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
  if (scanner.skipText('server: ')) return parseResult(scanner, 'server', node, tick);
  if (scanner.skipText('coordinator: ')) return parseResult(scanner, 'coordinator', node, tick);
  if (scanner.skipText('Node ')) return parseNodeEvent(scanner, node, tick);
  for (const { verb, requestPrefix } of VERBS)
    if (scanner.skipText(requestPrefix)) return parseRequest(scanner, verb, node, tick);
  const kind = STARTUP_KINDS.get(scanner.readRest());
  return kind === undefined ? undefined : { kind, node, tick };
}

/** Parses the text after `Node `: a failure, or `ADDRESS joined at time 12`, or the same with `removed`. */
function parseNodeEvent(scanner: LineScanner, node: number, tick: number): LogRecord | undefined {
  if (scanner.skipText('failed at time')) return parseFailure(scanner, node, tick);
  const member = scanner.readNode();
  if (member === NO_MATCH) return undefined;
  const kind = scanner.skipText(' joined at time ') ? 'joined' : 'removed';
  if (kind === 'removed' && !scanner.skipText(' removed at time ')) return undefined;
  return scanner.readNumber() === tick && scanner.atEnd ? { kind, node, tick, member } : undefined;
}

/** Accepts both `=100` and ` = 100`, because the course's own program writes both. */
function parseFailure(scanner: LineScanner, node: number, tick: number): LogRecord | undefined {
  scanner.skipBlanks();
  if (!scanner.skipText('=')) return undefined;
  scanner.skipBlanks();
  return scanner.readNumber() === tick && scanner.atEnd ? { kind: 'failed', node, tick } : undefined;
}

/** Parses a result such as `read success at time 150, transID=3, key=k, value=v`. The value is optional. */
function parseResult(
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
  // `readUntil` consumes nothing if its delimiter is missing.
  const keyBeforeValue = scanner.readUntil(', value=');
  return keyBeforeValue === undefined
    ? { kind, node, tick, verb, success, transId, key: scanner.readRest(), value: null }
    : { kind, node, tick, verb, success, transId, key: keyBeforeValue, value: scanner.readRest() };
}

function readVerb(scanner: LineScanner): OperationKind | undefined {
  for (const { verb } of VERBS) if (scanner.skipText(verb)) return verb;
  return undefined;
}

/** Parses `k VALUE: v at time: 100`, or `k at time: 100` for a request without a value. */
function parseRequest(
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
