import type { ProgramCall } from '../../scenario/act.ts';
import type { CallBody } from '../../scenario/maelstrom/call-workload.ts';
import type { Host } from '../../sim/host.ts';
import type { World } from '../../sim/world.ts';
import type { Recorder } from '../../trace/recorder.ts';
import type { Conversation } from './conversation.ts';
import { ClientState } from './conversation.ts';
import type { MaelstromNode, MessageBody } from './maelstrom-protocol.ts';
import { formatContent } from './maelstrom-protocol.ts';

/** The timer kind for call timeouts. Lower numbers are reserved for `RequestQueue`. */
export const CALL_TIMEOUT_EVENT = 16;

interface Caller {
  readonly number: number;
  readonly state: ClientState;
  /** The call that is waiting for a reply, if any. */
  pendingCall: PendingCall | undefined;
  /**
   * Final reads that wait for the pending call to finish. Other calls are dropped while the client is busy.
   */
  readonly queuedFinalCalls: { readonly call: ProgramCall; readonly host: Host<MaelstromNode> }[];
  /** The number of requests sent so far, which is also the `msg_id` of the latest. */
  messageCount: number;
}

/** A scripted call in progress. It can take several requests, which `conversation` produces. */
interface PendingCall {
  readonly call: ProgramCall;
  readonly host: Host<MaelstromNode>;
  readonly conversation: Conversation;
  /** The trace ID of the current request. */
  callNumber: number;
  /** The `msg_id` of the current request, which the reply repeats as `in_reply_to`. */
  messageId: number;
}

/**
 * The simulated clients of Maelstrom workloads. Each client has at most one request in flight. Messages
 * between a client and its node are never lost or delayed, since that would hide bugs in the node (as in
 * maelstrom/net.clj).
 */
export class Callers {
  readonly #world: World<MaelstromNode>;
  readonly #recorder: Recorder;
  readonly #callers = new Map<number, Caller>();
  readonly #kafkaLogKeys = new Set<string>();
  #callCount = 0;

  constructor(world: World<MaelstromNode>, recorder: Recorder) {
    this.#world = world;
    this.#recorder = recorder;
  }

  /** Starts a call that the scenario has scheduled. */
  call(call: ProgramCall, host: Host<MaelstromNode>): void {
    const caller = this.#getCaller(call.client);
    if (caller.pendingCall === undefined) this.#beginCall(caller, call, host);
    else if (call.isFinal === true) caller.queuedFinalCalls.push({ call, host });
  }

  /** Called when a node sends a message to a client, such as `c3`. */
  reply(client: string, body: MessageBody): void {
    const caller = this.#callers.get(Number(client.slice(1)));
    const pendingCall = caller?.pendingCall;
    // Ignore late and unsolicited replies.
    if (caller === undefined || pendingCall === undefined || body['in_reply_to'] !== pendingCall.messageId)
      return;
    this.#recordReturn(pendingCall, formatContent(body));
    this.#continueCall(caller, pendingCall, body);
  }

  /** Called when a request's timeout fires. A no-op if the request was already answered. */
  onTimeout(client: number, callNumber: number): void {
    const caller = this.#getCaller(client);
    const { pendingCall } = caller;
    if (pendingCall === undefined || pendingCall.callNumber !== callNumber) return;
    this.#recordReturn(pendingCall, undefined);
    this.#continueCall(caller, pendingCall, undefined);
  }

  #beginCall(caller: Caller, call: ProgramCall, host: Host<MaelstromNode>): void {
    const conversation = caller.state.startConversation(JSON.parse(call.body) as CallBody);
    // `#send` assigns both IDs.
    const pendingCall: PendingCall = { call, host, conversation, callNumber: 0, messageId: 0 };
    caller.pendingCall = pendingCall;
    const firstRequest = conversation.next();
    if (firstRequest.done !== true) this.#send(caller, pendingCall, firstRequest.value);
  }

  /** Sends the call's next request, or finishes the call. `reply` is undefined after a timeout. */
  #continueCall(caller: Caller, pendingCall: PendingCall, reply: MessageBody | undefined): void {
    const nextRequest = reply === undefined ? undefined : pendingCall.conversation.next(reply);
    if (nextRequest !== undefined && nextRequest.done !== true)
      return this.#send(caller, pendingCall, nextRequest.value);
    caller.pendingCall = undefined;
    const queuedCall = caller.queuedFinalCalls.shift();
    if (queuedCall !== undefined) this.#beginCall(caller, queuedCall.call, queuedCall.host);
  }

  #send(caller: Caller, pendingCall: PendingCall, body: CallBody): void {
    const { call, host } = pendingCall;
    caller.messageCount += 1;
    this.#callCount += 1;
    pendingCall.messageId = caller.messageCount;
    pendingCall.callNumber = this.#callCount;
    this.#recorder.rare({
      kind: 'called',
      tick: this.#world.now,
      node: host.nodeId,
      client: caller.number,
      call: pendingCall.callNumber,
      text: JSON.stringify(body),
      ...(call.isFinal === true ? { isFinal: true } : {}),
    });
    this.#world.scheduleRequestEvent(
      call.timeoutTicks,
      CALL_TIMEOUT_EVENT,
      caller.number,
      pendingCall.callNumber,
    );
    const message = { ...body, msg_id: pendingCall.messageId };
    this.#world.requestNext(host, (node, now) => node.call(`c${caller.number}`, message, now));
  }

  /** @param text the reply, or undefined after a timeout */
  #recordReturn({ host, call, callNumber }: PendingCall, text: string | undefined): void {
    this.#recorder.rare({
      kind: 'returned',
      tick: this.#world.now,
      node: host.nodeId,
      client: call.client,
      call: callNumber,
      ...(text === undefined ? {} : { text }),
    });
  }

  #getCaller(client: number): Caller {
    const existing = this.#callers.get(client);
    if (existing !== undefined) return existing;
    const caller: Caller = {
      number: client,
      state: new ClientState(this.#kafkaLogKeys),
      pendingCall: undefined,
      queuedFinalCalls: [],
      messageCount: 0,
    };
    this.#callers.set(client, caller);
    return caller;
  }
}
