import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { createRandom, type RandomBelow } from '../small-history.ts';

export interface ObjectRequest {
  readonly f: string;
  readonly input?: Json;
}

/** An object to which random operations are applied. */
export interface SmallObject {
  /** @param serial number of the operation, from 1 */
  chooseRequest(draw: RandomBelow, serial: number): ObjectRequest;
  apply(question: ObjectRequest, process: number): { readonly output?: Json } | undefined;
  /** Returns a random result, which may be wrong. */
  chooseWrongResult(draw: RandomBelow, question: ObjectRequest): Json | undefined;
}

type Called = { -readonly [Name in keyof ClientOperation]: ClientOperation[Name] };

/** A client with at most one open operation. */
interface Client {
  process: number;
  open: Called | undefined;
  /** Whether the operation was applied to the object, whose result is `reply`. */
  hasHappened: boolean;
  reply: { readonly output?: Json } | undefined;
}

export interface Load {
  readonly operations: number;
  readonly processes: number;
  /** How many of eight results are random. */
  readonly lies: number;
  /** Whether every operation gets a result. */
  readonly isSure?: boolean;
}

/** A load of up to 7 operations of 2 to 4 processes. */
export function drawSmallLoad(draw: RandomBelow): Load {
  return { operations: 2 + draw(6), processes: 2 + draw(3), lies: draw(4) };
}

/**
 * Creates random operations on one object. Most results are those of an object to which they were applied, others
 * are random. Some operations fail, have an unknown result, or never end.
 */
export function createRandomOperations(
  seed: number,
  object: SmallObject,
  load?: Load,
): readonly ClientOperation[] {
  const draw = createRandom(seed);
  const { operations: maxOperations, processes, lies, isSure = false } = load ?? drawSmallLoad(draw);
  const clients = Array.from({ length: processes }, (_, process): Client => newClient(process));
  const operations: Called[] = [];
  let ended = 0;
  let position = 0;
  for (let step = 0; step < 8 * maxOperations && ended < maxOperations; step++) {
    const slot = draw(processes);
    const client = clients[slot] ?? newClient(slot);
    const { process, open } = client;
    if (open === undefined) {
      if (operations.length === maxOperations) continue;
      const called: Called = { process, f: '', call: position, outcome: 'unknown', line: position + 1 };
      client.open = Object.assign(called, object.chooseRequest(draw, operations.length + 1));
      client.hasHappened = false;
      operations.push(called);
      position++;
      continue;
    }
    if (!client.hasHappened && draw(3) > 0) {
      client.hasHappened = true;
      client.reply = object.apply(open, process);
    }
    if (!isSure && draw(16) === 0) clients[slot] = newClient(processes + position);
    else if (end(draw, object, client, lies)) open.return = position;
    else continue;
    position++;
    ended++;
  }
  return operations;
}

function newClient(process: number): Client {
  return { process, open: undefined, hasHappened: false, reply: undefined };
}

/** Ends the open operation of a client, with a correct or a random result. @returns false if it remains open */
function end(draw: RandomBelow, object: SmallObject, client: Client, lies: number): boolean {
  const { open, hasHappened, reply } = client;
  if (open === undefined) return false;
  if (draw(8) < lies) {
    open.outcome = 'ok';
    const output = object.chooseWrongResult(draw, open);
    if (output !== undefined) open.output = output;
  } else if (hasHappened && reply !== undefined) {
    open.outcome = 'ok';
    if (reply.output !== undefined) open.output = reply.output;
  } else if (hasHappened || draw(16) === 0) open.outcome = 'failed';
  else return false;
  client.open = undefined;
  return true;
}
