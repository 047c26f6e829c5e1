/** SMTP. Source: RFC 5321. A mail counts as a call like one by HTTP, and the commands around it as set-up. */
import { Queue } from '../../../base/lib/queue.ts';
import { cut } from '../../../base/lib/readable-text.ts';
import { expectThat, type Parsing } from './bytes.ts';
import { type Conversation, createCommand, type OpenExchange, type ProtocolParser } from './conversation.ts';
import { formatBytes, MAX_TEXT_LENGTH, toLine } from './values.ts';

export const MAIL_SHAPE = 'MAIL /messages';
const MAX_GREETING_LENGTH = 512;
/** Any other line may be a password. */
const VERB = /^(?:EHLO|HELO|AUTH|MAIL|RCPT|DATA|RSET|NOOP|QUIT|VRFY)\b/i;

export const SMTP: ProtocolParser = {
  name: 'http',
  firstSide: 'server',
  recognize(bytes) {
    if (!'220'.startsWith(bytes.slice(0, 3))) return false;
    const start = bytes.slice(0, MAX_GREETING_LENGTH);
    return start.includes('\n') || start.length === MAX_GREETING_LENGTH
      ? /^220[ -].*SMTP/.test(start)
      : undefined;
  },
  start(conversation) {
    const pending = new Queue<OpenExchange>();
    return { client: readCommands(conversation, pending), server: readReplies(conversation, pending) };
  },
};

function* readCommands(conversation: Conversation, pending: Queue<OpenExchange>): Parsing {
  const { client } = conversation;
  let recipients: string[] = [];
  for (;;) {
    const line = yield* client.takeLine();
    if (/^(?:STARTTLS|BDAT)\b/i.test(line)) return;
    const verb = VERB.exec(line)?.[0].toUpperCase() ?? 'log in';
    const command = conversation.addRequest(createCommand('setup', verb));
    pending.push(command);
    if (verb === 'MAIL') recipients = [];
    if (verb === 'RCPT') recipients.push(formatBytes(/<([^>]*)/.exec(line)?.[1] ?? ''));
    if (verb !== 'DATA') continue;
    // The client waits for the reply, which may refuse the mail.
    yield* client.peek(1);
    if (command.result?.error !== undefined) continue;
    let start = '';
    for (let next = yield* client.takeLine(); next !== '.'; next = yield* client.takeLine())
      if (start.length < MAX_TEXT_LENGTH) start += `${next}\n`;
    const text = toLine(
      `MAIL to ${recipients.join(', ')}: ${formatBytes(/^subject: *(.*)/im.exec(start)?.[1] ?? '')}`,
    );
    const fields = {
      shape: MAIL_SHAPE,
      parameters: [...recipients],
      body: cut(formatBytes(start), MAX_TEXT_LENGTH),
    };
    pending.push(conversation.addRequest(createCommand('command', text, fields)));
  }
}

function* readReplies(conversation: Conversation, pending: Queue<OpenExchange>): Parsing {
  for (;;) {
    const line = yield* conversation.server.takeLine();
    expectThat(/^\d{3}/.test(line));
    if (line[3] === '-') continue;
    const result = { summary: toLine(formatBytes(line)), ...(line >= '400' && { error: line.slice(0, 3) }) };
    const exchange = pending.shift();
    if (exchange === undefined) conversation.addPush('greeting', result);
    else conversation.extendReply(exchange, result);
  }
}
