/** A client of PostgreSQL. Source: its manual, "Frontend/Backend Protocol". */
import { createFinalMessage, createFirstMessage } from './scram.ts';
import { encodeInt32, StoreError, type Wire } from './wire.ts';

const PROTOCOL_3 = 0x3_0000;
const INVALID_PASSWORD = '28P01';
const AUTH = { ok: 0, sasl: 10, saslContinue: 11, saslFinal: 12 };
export function parseStartup(bytes: Buffer): readonly { readonly user: string; readonly database: string }[] {
  // A refused request for TLS or GSS takes 8 bytes.
  if (bytes.length > 8 && bytes.readInt32BE(0) === 8) return parseStartup(bytes.subarray(8));
  if (bytes.length < 8 || (bytes.readInt32BE(4) & ~0xffff) !== PROTOCOL_3) return [];
  const words = bytes.toString('utf8', 8, bytes.readInt32BE(0)).split('\0');
  const find = (name: string) => words.find((_, index) => index % 2 === 1 && words[index - 1] === name);
  const user = find('user') ?? '';
  return [{ user, database: find('database') || user }];
}

export function logOut(wire: Wire): void {
  send(wire, 'X');
}

function send(wire: Wire, type: string, ...parts: readonly (Buffer | string)[]): void {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  wire.write(Buffer.concat([Buffer.from(type), encodeInt32(body.length + 4, 'BE'), body]));
}

function receive(wire: Wire): { readonly type: string; readonly body: Buffer } {
  const head = wire.read(5);
  return { type: head.toString('latin1', 0, 1), body: wire.read(head.readInt32BE(1) - 4) };
}

function toError(body: Buffer): StoreError {
  const find = (type: string) =>
    body
      .toString()
      .split('\0')
      .find((field) => field.startsWith(type))
      ?.slice(1);
  return new StoreError(find('M'), find('C'));
}

/** Returns whether the user is a superuser. */
export function logIn(wire: Wire, user: string, database: string, password: string): boolean {
  const words = Object.entries({ user, database, client_encoding: 'UTF8' }).flat();
  send(wire, '', encodeInt32(PROTOCOL_3, 'BE'), `${words.join('\0')}\0\0`);
  let isSuperuser = false;
  const first = createFirstMessage('');
  for (let { type, body } = receive(wire); type !== 'Z'; { type, body } = receive(wire)) {
    if (type === 'E') throw toError(body);
    isSuperuser ||= type === 'S' && body.toString() === 'is_superuser\0on\0';
    const step = type === 'R' ? body.readInt32BE(0) : AUTH.ok;
    if (step === AUTH.sasl) send(wire, 'p', 'SCRAM-SHA-256\0', encodeInt32(first.length, 'BE'), first);
    else if (step === AUTH.saslContinue)
      send(wire, 'p', createFinalMessage(first, body.toString('utf8', 4), password));
    else if (step !== AUTH.ok && step !== AUTH.saslFinal)
      throw new StoreError('it asks for a password, but not by SCRAM', INVALID_PASSWORD);
  }
  return isSuperuser;
}

/** Returns the records of each statement. */
export function query(wire: Wire, statements: readonly string[]): readonly (readonly string[])[] {
  send(wire, 'Q', `${statements.join(';')}\0`);
  const results: string[][] = [];
  let error: StoreError | undefined;
  for (let { type, body } = receive(wire); type !== 'Z'; { type, body } = receive(wire)) {
    if (type === 'T') results.push([]);
    else if (type === 'D') results.at(-1)?.push(body.toString('latin1'));
    else if (type === 'E') error = toError(body);
  }
  if (error !== undefined) throw error;
  return results;
}

export function parseRecord(record: string): readonly (string | null)[] {
  const body = Buffer.from(record, 'latin1');
  let offset = 2;
  return Array.from({ length: body.readInt16BE(0) }, () => {
    const length = body.readInt32BE(offset);
    offset += 4 + Math.max(0, length);
    return length < 0 ? null : body.toString('utf8', offset - length, offset);
  });
}
