import { ChurnMap } from '../../../base/lib/churn-map.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import { addTicks, type Tick, ticks } from '../../../base/model/time.ts';
import { formatVersion } from '../../../base/model/version.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';

/** The requests that a replica applies or logs. */
type LoggedRequest = Extract<Message, { kind: 'fetch' | 'replicate' | 'prepare' | 'accept' | 'hint' }>;

/**
 * The replica side of `Resender`: the replies of the last `operationTimeoutTicks`, so that a repeated request is
 * applied and logged once. Without them, the repeat of a create would be refused if a delete had come in between.
 * It remembers nothing if `resendIntervalTicks` is 0.
 *
 * Safety does not depend on this memory, so it is not durable. A repeat that comes after a restart, or too late, is
 * judged by its version and target incarnation, like any duplicated packet.
 */
export class RecentReplies {
  readonly #settings: Settings;
  readonly #log: WriteAheadLog;
  /** Oldest first. */
  readonly #replies = new ChurnMap<string, { readonly reply: Message; readonly expiresAt: Tick }>();

  constructor(settings: Settings, log: WriteAheadLog) {
    this.#settings = settings;
    this.#log = log;
  }

  find(from: NodeId, request: LoggedRequest): Message | undefined {
    return this.#replies.size === 0 ? undefined : this.#replies.get(formatId(from, request))?.reply;
  }

  /** If the request is a repeat, sends the first reply again once that is durable, and returns true. */
  replyAgain(from: NodeId, request: Exclude<LoggedRequest, { kind: 'fetch' }>, effects: Effects): boolean {
    const reply = this.find(from, request);
    if (reply === undefined) return false;
    const { key } = request.kind === 'prepare' ? request : request.record;
    this.#log.sendWhenDurable({ to: from, message: { ...reply }, keys: [key] }, effects);
    return true;
  }

  add(from: NodeId, request: LoggedRequest, reply: Message | undefined, now: Tick, effects: Effects): void {
    const { resendIntervalTicks, operationTimeoutTicks } = this.#settings;
    if (resendIntervalTicks === 0 || reply === undefined) return;
    if (this.#replies.size === 0) effects.setTimer(TIMERS.forgetReplies, operationTimeoutTicks);
    const id = formatId(from, request);
    const expiresAt = this.#replies.get(id)?.expiresAt ?? addTicks(now, operationTimeoutTicks);
    this.#replies.set(id, { reply, expiresAt });
  }

  /** A write keeps its version in the new epoch, but this replica may have discarded the record that it confirmed. */
  onEpochChanged(): void {
    this.#replies.clear();
  }

  onTimer(now: Tick, effects: Effects): void {
    for (const [id, { expiresAt }] of this.#replies.entries()) {
      if (expiresAt > now) return effects.setTimer(TIMERS.forgetReplies, ticks(expiresAt - now));
      this.#replies.delete(id);
    }
  }
}

/** A coordinator reuses request IDs after a restart, but never a version or ballot. */
function formatId(from: NodeId, request: LoggedRequest): string {
  const prefix = `${request.kind} ${from} ${request.request}`;
  if (request.kind === 'fetch') return `${prefix} ${request.key}`;
  const version = formatVersion(request.kind === 'prepare' ? request.ballot : request.record.version);
  return request.kind === 'hint' ? `${prefix} ${version} ${request.owner}` : `${prefix} ${version}`;
}
