/** FastCGI, as the HTTP requests that it carries. Sources: the FastCGI Specification 1.0; RFC 3875. */
import { type ByteStream, expectThat, Fields, type Parsing } from './bytes.ts';
import type { Conversation, OpenExchange, ProtocolParser } from './conversation.ts';
import type { Command, ExchangeResult } from './exchange.ts';
import { describeRequest, describeResponse, toHeader } from './http.ts';
import { decodeUtf8, formatBytes, MAX_TEXT_LENGTH } from './values.ts';

const TYPES = { begin: 1, end: 3, parameters: 4, input: 5, output: 6 };
/** Enough for the headers and the start of a body. */
const MAX_KEPT_BYTES = 65_536;

interface Call {
  parameters: string;
  input: string;
  output: string;
  exchange?: OpenExchange;
}

export const FASTCGI: ProtocolParser = {
  name: 'http',
  firstSide: 'client',
  // Version 1, BEGIN_REQUEST, any ID, and a length of 8.
  recognize: (bytes) =>
    '\x01\x01\0\x08'.startsWith(bytes.slice(0, 2) + bytes.slice(4, 6)) && (bytes.length >= 6 || undefined),
  start(conversation) {
    const calls = new Map<number, Call>();
    return { client: readRequests(conversation, calls), server: readResponses(conversation, calls) };
  },
};

function* readRecord(stream: ByteStream): Parsing<readonly [type: number, id: number, content: string]> {
  const header = new Fields(yield* stream.take(8), 'big-endian');
  expectThat(header.unsigned(1) === 1);
  const [type, id, length] = [header.unsigned(1), header.unsigned(2), header.unsigned(2)];
  const padded = yield* stream.take(length + header.unsigned(1));
  return [type, id, padded.slice(0, length)];
}

function* readRequests(conversation: Conversation, calls: Map<number, Call>): Parsing {
  for (;;) {
    const [type, id, content] = yield* readRecord(conversation.client);
    if (type === TYPES.begin) calls.set(id, { parameters: '', input: '', output: '' });
    const call = calls.get(id);
    if (call === undefined) continue;
    if (type === TYPES.parameters) {
      call.parameters += content;
      if (content === '') call.exchange ??= conversation.addRequest(describeParameters(call.parameters));
    }
    if (call.exchange === undefined) continue;
    if (type === TYPES.input && content !== '' && call.input.length < MAX_KEPT_BYTES) {
      call.input += content;
      call.exchange.body = formatBytes(call.input, MAX_TEXT_LENGTH);
    }
    conversation.extendRequest(call.exchange);
  }
}

function describeParameters(bytes: string): Command {
  const fields = new Fields(bytes, 'big-endian');
  const readLength = (): number => {
    const first = fields.unsigned(1);
    return first < 0x80 ? first : ((first & 0x7f) << 24) + fields.unsigned(3);
  };
  const parameters = new Map<string, string>();
  while (fields.remaining > 0) {
    const [nameLength, valueLength] = [readLength(), readLength()];
    parameters.set(fields.bytes(nameLength), fields.bytes(valueLength));
  }
  const headers = [...parameters].flatMap(([name, value]) =>
    name.startsWith('HTTP_') ? [toHeader(name.slice(5).toLowerCase().replaceAll('_', '-'), value)] : [],
  );
  const target = parameters.get('REQUEST_URI') ?? parameters.get('SCRIPT_NAME') ?? '/';
  return describeRequest(parameters.get('REQUEST_METHOD') ?? 'GET', decodeUtf8(target), headers);
}

function* readResponses(conversation: Conversation, calls: Map<number, Call>): Parsing {
  for (;;) {
    const [type, id, content] = yield* readRecord(conversation.server);
    const call = calls.get(id);
    if (call?.exchange === undefined) continue;
    const { exchange } = call;
    if (type === TYPES.output && call.output.length < MAX_KEPT_BYTES) call.output += content;
    conversation.extendReply(exchange, describeOutput(call.output));
    if (type === TYPES.end) {
      exchange.result ??= describeResponse('502 Bad Gateway', []);
      delete exchange.isPartial;
    } else if (exchange.result !== undefined) exchange.isPartial = true;
  }
}

/** Returns undefined until the headers are complete. */
function describeOutput(output: string): ExchangeResult | undefined {
  const gap = /\r?\n\r?\n/.exec(output);
  if (gap === null) return undefined;
  const headers = [...output.slice(0, gap.index).matchAll(/^([^:\n]+):(.*)/gm)].map(
    ([, name = '', value = '']) => toHeader(name, value),
  );
  const find = (name: string) => headers.find(([other]) => other.toLowerCase() === name)?.[1];
  const status = find('status') ?? (find('location') === undefined ? '200 OK' : '302 Found');
  expectThat(/^\d{3}/.test(status));
  const body = formatBytes(output.slice(gap.index + gap[0].length), MAX_TEXT_LENGTH);
  return { ...describeResponse(status, headers), ...(body !== '' && { body }) };
}
