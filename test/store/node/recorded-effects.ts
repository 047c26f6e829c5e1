import type { NodeId, RequestId } from '../../../src/base/model/ids.ts';
import type { KeyPage } from '../../../src/base/model/listing.ts';
import type { OperationResult } from '../../../src/base/model/operation.ts';
import type { Ticks } from '../../../src/base/model/time.ts';
import type { WatchEvent } from '../../../src/base/model/watch-event.ts';
import type { Timer } from '../../../src/store/node/core/timer.ts';
import type { Effects } from '../../../src/store/node/effect.ts';
import type { LogEntry } from '../../../src/store/node/log-entry.ts';
import type { Message } from '../../../src/store/node/message.ts';
import type { Note } from '../../../src/store/node/note.ts';
import { freezeDeep } from './freeze.ts';

/** One call of a node to its driver, as data. */
export type Effect =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: Message }
  | { readonly kind: 'set-timer'; readonly timer: Timer; readonly after: Ticks }
  | { readonly kind: 'cancel-timer'; readonly timer: Timer }
  | { readonly kind: 'append'; readonly index: number; readonly entry: LogEntry }
  | { readonly kind: 'snapshot'; readonly upTo: number; readonly entries: readonly LogEntry[] }
  | { readonly kind: 'reply'; readonly request: RequestId; readonly outcome: OperationResult }
  | { readonly kind: 'reply-keys'; readonly request: RequestId; readonly page: KeyPage }
  | { readonly kind: 'deliver'; readonly watch: RequestId; readonly event: WatchEvent }
  | { readonly kind: 'note'; readonly note: Note };

/** A driver that only records what the node asks for, in order. Messages are frozen when they are sent. */
export class RecordedEffects implements Effects {
  #effects: Effect[] = [];

  /** Removes and returns the effects since the last call, in order. */
  take(): readonly Effect[] {
    const asked = this.#effects;
    this.#effects = [];
    return asked;
  }

  send(to: NodeId, message: Message): void {
    this.#effects.push({ kind: 'send', to, message: freezeDeep(message) });
  }

  sendAll(to: readonly NodeId[], message: Message): void {
    for (const one of to) this.send(one, message);
  }

  setTimer(timer: Timer, after: Ticks): void {
    this.#effects.push({ kind: 'set-timer', timer, after });
  }

  cancelTimer(timer: Timer): void {
    this.#effects.push({ kind: 'cancel-timer', timer });
  }

  append(index: number, entry: LogEntry): void {
    this.#effects.push({ kind: 'append', index, entry: freezeDeep(entry) });
  }

  snapshot(upTo: number, entries: Iterable<LogEntry>): void {
    this.#effects.push({ kind: 'snapshot', upTo, entries: freezeDeep([...entries]) });
  }

  reply(request: RequestId, outcome: OperationResult): void {
    this.#effects.push({ kind: 'reply', request, outcome });
  }

  replyKeys(request: RequestId, page: KeyPage): void {
    this.#effects.push({ kind: 'reply-keys', request, page });
  }

  deliver(watch: RequestId, event: WatchEvent): void {
    this.#effects.push({ kind: 'deliver', watch, event });
  }

  note(note: Note): void {
    this.#effects.push({ kind: 'note', note });
  }
}

/** The messages among the effects, with their receivers. */
export function sends(
  effects: readonly Effect[],
): readonly { readonly to: NodeId; readonly message: Message }[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' ? [{ to: effect.to, message: effect.message }] : [],
  );
}

/** The replies to clients among the effects. */
export function replies(effects: readonly Effect[]): readonly OperationResult[] {
  return effects.flatMap((effect) => (effect.kind === 'reply' ? [effect.outcome] : []));
}

/** The kinds of the effects in order; for messages the kind of the message. */
export function kinds(effects: readonly Effect[]): readonly string[] {
  return effects.map((effect) => (effect.kind === 'send' ? effect.message.kind : effect.kind));
}
