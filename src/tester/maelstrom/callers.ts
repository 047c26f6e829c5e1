import type { ProgramCall } from '../../sim/acts/act.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { CallBody } from '../../sim/workloads/workload.ts';
import type { Host } from '../../sim/world/host.ts';
import type { World } from '../../sim/world/world.ts';
import { type Conversation, KafkaClient } from './conversation.ts';
import { formatReplyBody, type MaelstromNode, type MessageBody } from './maelstrom-protocol.ts';

/** The timer kind for call timeouts. Lower numbers are reserved for `RequestQueue`. */
export const CALL_TIMEOUT_EVENT = 16;

interface MaelstromClient {
  readonly id: number;
  readonly kafka: KafkaClient;
  /** The call that is waiting for a reply, if any. */
  pendingCall: PendingCall | undefined;
  /** Calls at the end of the run that wait for the pending one. A busy client drops any other call. */
  readonly queuedFinalCalls: { readonly call: ProgramCall; readonly host: Host<MaelstromNode> }[];
  /** The number of requests sent so far, which is also the `msg_id` of the latest. */
  messageCount: number;
}

/** A "call" is one scripted action of a client. It can take several requests, which `conversation` yields. */
interface PendingCall {
  readonly call: ProgramCall;
  readonly host: Host<MaelstromNode>;
  readonly conversation: Conversation;
  /** The number of the current request among those of all clients. The trace calls it `call`. */
  traceId: number;
  /** The `msg_id` of the current request, which the reply repeats as `in_reply_to`. */
  messageId: number;
}

/**
 * The simulated clients of Maelstrom workloads, which make the scenario's calls and record them in the trace.
 * Each client has at most one request in flight. Messages between a client and its node are never lost or
 * delayed, since that would hide bugs in the node (as in maelstrom/net.clj).
 */
export class Callers {
  readonly #world: World<MaelstromNode>;
  readonly #recorder: Recorder;
  readonly #clients = new Map<number, MaelstromClient>();
  /** The keys of all logs that any client of the `kafka` workload has written to. */
  readonly #kafkaLogKeys = new Set<string>();
  #requestCount = 0;

  constructor(world: World<MaelstromNode>, recorder: Recorder) {
    this.#world = world;
    this.#recorder = recorder;
  }

  /** Starts a call that the scenario has scheduled. */
  startCall(call: ProgramCall, host: Host<MaelstromNode>): void {
    const client = this.#getClient(call.client);
    if (client.pendingCall === undefined) this.#beginCall(client, call, host);
    else if (call.isFinal === true) client.queuedFinalCalls.push({ call, host });
  }

  /** Called when a node sends a message to a client, such as `c3`. */
  handleReply(clientName: string, body: MessageBody): void {
    const client = this.#clients.get(Number(clientName.slice(1)));
    const pendingCall = client?.pendingCall;
    // Ignore late and unsolicited replies.
    if (client === undefined || pendingCall === undefined || body['in_reply_to'] !== pendingCall.messageId)
      return;
    this.#recordReturn(pendingCall, formatReplyBody(body));
    this.#continueCall(client, pendingCall, body);
  }

  /** Called when a request's timeout fires. A no-op if the request was already answered. */
  handleTimeout(clientId: number, traceId: number): void {
    const client = this.#getClient(clientId);
    const { pendingCall } = client;
    if (pendingCall === undefined || pendingCall.traceId !== traceId) return;
    this.#recordReturn(pendingCall, undefined);
    this.#continueCall(client, pendingCall, undefined);
  }

  #beginCall(client: MaelstromClient, call: ProgramCall, host: Host<MaelstromNode>): void {
    const conversation = client.kafka.startConversation(JSON.parse(call.body) as CallBody);
    // `#send` assigns both IDs.
    const pendingCall: PendingCall = { call, host, conversation, traceId: 0, messageId: 0 };
    client.pendingCall = pendingCall;
    const firstRequest = conversation.next();
    if (firstRequest.done !== true) this.#send(client, pendingCall, firstRequest.value);
  }

  /** Sends the call's next request, or finishes the call. `reply` is undefined after a timeout. */
  #continueCall(client: MaelstromClient, pendingCall: PendingCall, reply: MessageBody | undefined): void {
    const nextRequest = reply === undefined ? undefined : pendingCall.conversation.next(reply);
    if (nextRequest !== undefined && nextRequest.done !== true)
      return this.#send(client, pendingCall, nextRequest.value);
    client.pendingCall = undefined;
    const queuedCall = client.queuedFinalCalls.shift();
    if (queuedCall !== undefined) this.#beginCall(client, queuedCall.call, queuedCall.host);
  }

  #send(client: MaelstromClient, pendingCall: PendingCall, body: CallBody): void {
    const { call, host } = pendingCall;
    client.messageCount += 1;
    this.#requestCount += 1;
    pendingCall.messageId = client.messageCount;
    pendingCall.traceId = this.#requestCount;
    this.#recorder.recordRare({
      kind: 'called',
      tick: this.#world.now,
      node: host.nodeId,
      client: client.id,
      call: pendingCall.traceId,
      text: JSON.stringify(body),
      ...(call.isFinal === true ? { isFinal: true } : {}),
    });
    this.#world.setClientTimer(call.timeoutTicks, CALL_TIMEOUT_EVENT, client.id, pendingCall.traceId);
    const message = { ...body, msg_id: pendingCall.messageId };
    this.#world.queueRequest(host, (node, now) => node.call(`c${client.id}`, message, now));
  }

  /** @param text the reply, or undefined after a timeout */
  #recordReturn({ host, call, traceId }: PendingCall, text: string | undefined): void {
    this.#recorder.recordRare({
      kind: 'returned',
      tick: this.#world.now,
      node: host.nodeId,
      client: call.client,
      call: traceId,
      ...(text === undefined ? {} : { text }),
    });
  }

  #getClient(id: number): MaelstromClient {
    return this.#clients.getOrInsertComputed(id, () => ({
      id,
      kafka: new KafkaClient(this.#kafkaLogKeys),
      pendingCall: undefined,
      queuedFinalCalls: [],
      messageCount: 0,
    }));
  }
}
