import type { OperationKind } from '../../core/operation.ts';
import type { LineScanner } from './line-scanner.ts';
import { NO_MATCH } from './line-scanner.ts';
import type { LogRecord } from './log-record.ts';

const VERBS: readonly { readonly verb: OperationKind; readonly operation: string }[] = [
  { verb: 'create', operation: 'CREATE OPERATION KEY: ' },
  { verb: 'read', operation: 'READ OPERATION KEY: ' },
  { verb: 'update', operation: 'UPDATE OPERATION KEY: ' },
  { verb: 'delete', operation: 'DELETE OPERATION KEY: ' },
];

/**
 * Parses the line at the scanner's position.
 * @param defaultNode the node whose line has no address; `NO_MATCH` if every line must have one
 * @returns undefined if the line is not a record, or if its text has another tick than its brackets
 */
export function parseLogLine(line: LineScanner, defaultNode = NO_MATCH): LogRecord | undefined {
  line.skipBlanks();
  const address = line.readNode();
  const node = address === NO_MATCH ? defaultNode : address;
  if (node === NO_MATCH) return undefined;
  line.skipBlanks();
  if (!line.skipText('[')) return undefined;
  const tick = line.readNumber();
  if (tick === NO_MATCH || !line.skipText(']')) return undefined;
  line.skipBlanks();
  if (line.skipText('server: ')) return parseAnswer(line, 'server', node, tick);
  if (line.skipText('coordinator: ')) return parseAnswer(line, 'coordinator', node, tick);
  if (line.skipText('Node ')) return parseMember(line, node, tick);
  for (const { verb, operation } of VERBS)
    if (line.skipText(operation)) return parseOperation(line, verb, node, tick);
  return parseState(line.readRest(), node, tick);
}

function parseState(text: string, node: number, tick: number): LogRecord | undefined {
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

function parseMember(line: LineScanner, node: number, tick: number): LogRecord | undefined {
  if (line.skipText('failed at time')) return parseFailure(line, node, tick);
  const member = line.readNode();
  if (member === NO_MATCH) return undefined;
  const kind = line.skipText(' joined at time ') ? 'joined' : 'removed';
  if (kind === 'removed' && !line.skipText(' removed at time ')) return undefined;
  return line.readNumber() === tick && line.atEnd ? { kind, node, tick, member } : undefined;
}

/** `=100`, or ` = 100`: the assignment writes single and multiple failures differently. */
function parseFailure(line: LineScanner, node: number, tick: number): LogRecord | undefined {
  line.skipBlanks();
  if (!line.skipText('=')) return undefined;
  line.skipBlanks();
  return line.readNumber() === tick && line.atEnd ? { kind: 'failed', node, tick } : undefined;
}

function parseAnswer(
  line: LineScanner,
  kind: 'server' | 'coordinator',
  node: number,
  tick: number,
): LogRecord | undefined {
  const verb = readVerb(line);
  if (verb === undefined) return undefined;
  const success = line.skipText(' success at time ');
  if (!success && !line.skipText(' fail at time ')) return undefined;
  if (line.readNumber() !== tick || !line.skipText(', transID=')) return undefined;
  const sign = line.skipText('-') ? -1 : 1;
  const digits = line.readNumber();
  if (digits === NO_MATCH || !line.skipText(', key=')) return undefined;
  const transId = sign * digits;
  const key = line.readUntil(', value=');
  return key === undefined
    ? { kind, node, tick, verb, success, transId, key: line.readRest(), value: null }
    : { kind, node, tick, verb, success, transId, key, value: line.readRest() };
}

function readVerb(line: LineScanner): OperationKind | undefined {
  for (const { verb } of VERBS) if (line.skipText(verb)) return verb;
  return undefined;
}

/** The rest is `k VALUE: v at time: 100`, or has no value. */
function parseOperation(
  line: LineScanner,
  verb: OperationKind,
  node: number,
  tick: number,
): LogRecord | undefined {
  const keyBeforeValue = line.readUntil(' VALUE: ');
  const keyOrValue = line.readUntil(' at time: ');
  if (keyOrValue === undefined || line.readNumber() !== tick || !line.atEnd) return undefined;
  return keyBeforeValue === undefined
    ? { kind: 'operation', node, tick, verb, key: keyOrValue, value: null }
    : { kind: 'operation', node, tick, verb, key: keyBeforeValue, value: keyOrValue };
}
