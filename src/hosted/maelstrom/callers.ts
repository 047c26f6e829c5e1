import type { ProgramCall } from '../../scenario/act.ts';
import type { CallBody } from '../../scenario/maelstrom/call-workload.ts';
import type { Host } from '../../sim/host.ts';
import type { World } from '../../sim/world.ts';
import type { Recorder } from '../../trace/recorder.ts';
import type { Conversation } from './conversation.ts';
import { ClientState } from './conversation.ts';
import type { MaelstromNode, MessageBody } from './maelstrom-protocol.ts';
import { formatContent } from './maelstrom-protocol.ts';

/** The kind of the event that ends a call without a reply. The numbers below it belong to the request queue. */
export const CALL_TIMEOUT_EVENT = 16;

interface Caller {
  readonly number: number;
  readonly state: ClientState;
  /** The call that waits for a reply; undefined if there is none. */
  openCall: OpenCall | undefined;
  /** Final reads that follow the open call. Other calls are skipped while one is open. */
  readonly waitingCalls: { readonly call: ProgramCall; readonly host: Host<MaelstromNode> }[];
  messageCount: number;
}

interface OpenCall {
  readonly call: ProgramCall;
  readonly host: Host<MaelstromNode>;
  readonly conversation: Conversation;
  /** Number of the current request in the trace. */
  callNumber: number;
  messageId: number;
}

/**
 * The simulated clients of Maelstrom's workloads. Each waits for the reply to one request at a time. No message between
 * a client and its node is lost or late, since that would hide errors of nodes. Source: maelstrom/net.clj.
 */
export class Callers {
  readonly #world: World<MaelstromNode>;
  readonly #recorder: Recorder;
  readonly #callers = new Map<number, Caller>();
  readonly #logs = new Set<string>();
  #callCount = 0;

  constructor(world: World<MaelstromNode>, recorder: Recorder) {
    this.#world = world;
    this.#recorder = recorder;
  }

  call(call: ProgramCall, host: Host<MaelstromNode>): void {
    const caller = this.#getCaller(call.client);
    if (caller.openCall === undefined) this.#beginCall(caller, call, host);
    else if (call.isFinal === true) caller.waitingCalls.push({ call, host });
  }

  /** Passes a message of the node that executes a step to a client. */
  reply(client: string, body: MessageBody): void {
    const caller = this.#callers.get(Number(client.slice(1)));
    const openCall = caller?.openCall;
    // Ignores replies that arrive after the timeout, or to no request.
    if (caller === undefined || openCall === undefined || body['in_reply_to'] !== openCall.messageId) return;
    this.#recordReturn(openCall, formatContent(body));
    this.#continueCall(caller, openCall, body);
  }

  expire(client: number, call: number): void {
    const caller = this.#getCaller(client);
    const { openCall } = caller;
    if (openCall === undefined || openCall.callNumber !== call) return;
    this.#recordReturn(openCall, undefined);
    this.#continueCall(caller, openCall, undefined);
  }

  #beginCall(caller: Caller, call: ProgramCall, host: Host<MaelstromNode>): void {
    const conversation = caller.state.startConversation(JSON.parse(call.body) as CallBody);
    const openCall: OpenCall = { call, host, conversation, callNumber: 0, messageId: 0 };
    caller.openCall = openCall;
    const firstRequest = conversation.next();
    if (firstRequest.done !== true) this.#send(caller, openCall, firstRequest.value);
  }

  #continueCall(caller: Caller, open: OpenCall, reply: MessageBody | undefined): void {
    const nextRequest = reply === undefined ? undefined : open.conversation.next(reply);
    if (nextRequest !== undefined && nextRequest.done !== true)
      return this.#send(caller, open, nextRequest.value);
    caller.openCall = undefined;
    const waitingCall = caller.waitingCalls.shift();
    if (waitingCall !== undefined) this.#beginCall(caller, waitingCall.call, waitingCall.host);
  }

  #send(caller: Caller, open: OpenCall, body: CallBody): void {
    const { call, host } = open;
    caller.messageCount += 1;
    this.#callCount += 1;
    open.messageId = caller.messageCount;
    open.callNumber = this.#callCount;
    this.#recorder.rare({
      kind: 'called',
      tick: this.#world.now,
      node: host.nodeId,
      client: caller.number,
      call: open.callNumber,
      text: JSON.stringify(body),
      ...(call.isFinal === true ? { isFinal: true } : {}),
    });
    this.#world.scheduleRequestEvent(call.timeoutTicks, CALL_TIMEOUT_EVENT, caller.number, open.callNumber);
    const message = { ...body, msg_id: open.messageId };
    this.#world.requestNext(host, (node, now) => node.call(`c${caller.number}`, message, now));
  }

  #recordReturn({ host, call, callNumber }: OpenCall, text: string | undefined): void {
    this.#recorder.rare({
      kind: 'returned',
      tick: this.#world.now,
      node: host.nodeId,
      client: call.client,
      call: callNumber,
      ...(text === undefined ? {} : { text }),
    });
  }

  #getCaller(number: number): Caller {
    const existing = this.#callers.get(number);
    if (existing !== undefined) return existing;
    const caller: Caller = {
      number,
      state: new ClientState(this.#logs),
      openCall: undefined,
      waitingCalls: [],
      messageCount: 0,
    };
    this.#callers.set(number, caller);
    return caller;
  }
}
