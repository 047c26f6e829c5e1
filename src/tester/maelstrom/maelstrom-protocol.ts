import { type Json, tryParseJson } from '../../base/lib/json.ts';
import { hasLongNumber, quoteLongNumbers } from '../../base/lib/long-numbers.ts';
import type { Tick } from '../../base/lib/numbers.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import { shorten } from '../../sim/trace/format/name.ts';

export type MessageBody = { readonly [name: string]: Json };

/** One line of a Maelstrom program's stdout. See doc/protocol.md in jepsen-io/maelstrom. */
export interface ProgramMessage {
  readonly src: string;
  readonly dest: string;
  readonly body: MessageBody;
}

const EXPECTED_FORM = 'each line is one message: {"src": "n0", "dest": "c1", "body": {…}}';
const MAX_SHOWN_LENGTH = 300;

export interface ProgramProblem {
  readonly problem: string;
  /** Only an error message has this, and the trace does not. */
  readonly advice?: string;
}

/**
 * Parses a line of a program's output. Numbers that `JSON.parse` would round are kept as strings.
 * @returns the message, or a problem to print after the node's name. Its text can enter the trace, so is
 * fixed.
 */
export function parseMessage(line: string): ProgramMessage | ProgramProblem {
  const formatLine = () => `${shorten(line, MAX_SHOWN_LENGTH)}; ${EXPECTED_FORM}`;
  const value = tryParseJson(hasLongNumber(line) ? quoteLongNumbers(line) : line);
  if (value === undefined) {
    return {
      problem: `it wrote a line that is no JSON to its standard output: ${formatLine()}, and notes for people go to standard error`,
      advice:
        'If it is an own node, which speaks the line protocol, run a testcase with --protocol FILE instead.',
    };
  }
  const { src, dest, body } = (value ?? {}) as { readonly [name: string]: unknown };
  if (typeof src === 'string' && typeof dest === 'string' && typeof body === 'object' && body !== null)
    return { src, dest, body: body as MessageBody };
  return { problem: `it wrote a message without src, dest or body: ${formatLine()}` };
}

/** Formats the body of a reply for the trace, without `msg_id` and `in_reply_to`. */
export function formatReplyBody(body: MessageBody): string {
  const { msg_id: _, in_reply_to: __, ...content } = body;
  return JSON.stringify(content);
}

/** A simulated node that speaks Maelstrom's protocol: a user's program, or a built-in service. */
export interface MaelstromNode extends ServingNode {
  /** Delivers a message from a client, such as `c1`. */
  call(client: string, body: MessageBody, now: Tick): void;
}
