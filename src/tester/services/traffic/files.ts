/** Statements on files. Each thread has a connection to `FILE_PORT` of its own host for them, which only observers see. */

import type { FileStatement, FileVerb } from '../../../sim/trace/file-watch.ts';
import { expectThat, type Parsing } from './bytes.ts';
import { type Conversation, createCommand, type ProtocolParser } from './conversation.ts';
import type { DataAccess, Exchange } from './exchange.ts';
import { toFileShape } from './stored-data.ts';
import { formatBytes, toLine } from './values.ts';

export const FILE_PORT = 0;
const MAGIC = 'orrery-file\0';
const CHANGES: readonly FileVerb[] = [
  'create',
  'truncate',
  'resize',
  'write',
  'append',
  'mkdir',
  'remove',
  'rename',
  'link',
];

export function isOnFile({ protocol }: Pick<Exchange, 'protocol'>): boolean {
  return protocol === 'files' || protocol === 'sqlite';
}

export function isFileChange(verb: FileVerb): boolean {
  return CHANGES.includes(verb);
}

/** Returns the request and the reply as text. */
export function encodeFileStatement({
  protocol,
  verb,
  path,
  target = '',
  summary,
  error = '',
  isIdle,
}: FileStatement): readonly [string, string] {
  const toMessage = (...fields: readonly string[]): string =>
    `${fields.join('\0').replaceAll(/[\r\n]/g, ' ')}\r\n`;
  return [MAGIC + toMessage(protocol, verb, path, target), toMessage(summary, error, isIdle ? 'idle' : '')];
}

export const FILES: ProtocolParser = {
  name: 'files',
  firstSide: 'client',
  recognize: (bytes) => bytes.startsWith(MAGIC) || (MAGIC.startsWith(bytes) && undefined),
  start: (conversation) => ({ client: readCalls(conversation), server: readResults(conversation) }),
};

function* readCalls(conversation: Conversation): Parsing {
  for (;;) {
    const [, protocol, name, ...rest] = (yield* conversation.client.takeLine())
      .split('\0')
      .map((field) => formatBytes(field));
    const [fileVerb, paths] = [name as FileVerb, rest.filter((path) => path !== '')];
    const accesses = paths.map((path): DataAccess => ({ name: toFileShape(path), where: [['path', path]] }));
    const format = (names: readonly string[]): string => toLine(`${fileVerb} ${names.join(' to ')}`);
    conversation.protocol = protocol === 'sqlite' ? protocol : 'files';
    conversation.addRequest(
      createCommand('command', format(paths), {
        fileVerb,
        shape: format(paths.map(toFileShape)),
        // Nothing shows which rows of SQLite are read.
        reads: isFileChange(fileVerb) || protocol === 'sqlite' ? [] : accesses,
        writes: isFileChange(fileVerb) ? accesses.toReversed() : [],
      }),
    );
  }
}

function* readResults(conversation: Conversation): Parsing {
  for (;;) {
    const [summary = '', error, idle] = (yield* conversation.server.takeLine()).split('\0');
    const exchange = conversation.exchanges.at(-1);
    expectThat(exchange !== undefined);
    conversation.extendReply(exchange, {
      summary: toLine(formatBytes(summary)),
      ...(error && { error }),
      ...(idle && { changedCount: 0 }),
    });
  }
}
