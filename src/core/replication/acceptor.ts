import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Note } from '../note.ts';
import { createReadNote } from '../note.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import type { RecordStore } from './record-store.ts';
import type { PurgeGuard } from './version-check.ts';
import { findKnownVersions, highestKnownVersion } from './version-check.ts';

/**
 * The acceptor of consensus registers: promises ballots and accepts records under them. Both are durable before
 * it replies.
 * Source: Rystsov, "CASPaxos: Replicated State Machines without logs", 2018, §2.2.
 */
export class Acceptor {
  readonly #store: RecordStore;
  readonly #purgeGuard: PurgeGuard;
  readonly #keepsPromises: boolean;

  /** @param keepsPromises false only to reproduce the bug that promises prevent */
  constructor(store: RecordStore, purgeGuard: PurgeGuard, keepsPromises: boolean) {
    this.#store = store;
    this.#purgeGuard = purgeGuard;
    this.#keepsPromises = keepsPromises;
  }

  prepare(from: NodeId, message: Extract<Message, { kind: 'prepare' }>, effects: Effects): void {
    const { request, key, ballot } = message;
    const held = this.#store.newest(key);
    const promised = this.bindingPromise(key);
    const isRepeated = promised !== undefined && compareVersion(promised, ballot) === 0;
    const higher = this.#findHigherBallot(key, ballot);
    if (higher === undefined && !isRepeated) this.#store.promise(key, ballot, effects);
    const reply: Message = { kind: 'promised', request, ballot, record: held };
    if (higher !== undefined)
      return this.#store.acknowledge({ to: from, message: { higher, ...reply }, keys: [key] }, effects);
    // A promise contains the present record, so the trace treats it as a read.
    const notes = request === undefined ? [] : [createReadNote(request, key, held, held?.version)];
    this.#store.acknowledge({ to: from, message: reply, keys: [key], notes }, effects);
  }

  accept(from: NodeId, message: Extract<Message, { kind: 'accept' }>, effects: Effects): void {
    const { request, verb, record } = message;
    const { key, version, value } = record;
    const held = this.#store.newest(key);
    const isRepeated = held !== undefined && compareVersion(held.version, version) === 0;
    const higher = isRepeated ? undefined : this.#findHigherBallot(key, version);
    if (!isRepeated && higher === undefined) this.#store.put(record, effects);
    const reply: Message = { kind: 'accepted', request, ballot: version };
    const success = higher === undefined;
    const replyWithBallot = success ? reply : { higher, ...reply };
    if (request === undefined)
      return this.#store.acknowledge({ to: from, message: replyWithBallot, keys: [key] }, effects);
    const note: Note = { kind: 'operation-judged', request, verb, success, key, value, version };
    this.#store.acknowledge({ to: from, message: replyWithBallot, keys: [key], notes: [note] }, effects);
  }

  /** The ballot below which this replica must refuse requests for the key. */
  readonly bindingPromise = (key: Key): Version | undefined =>
    this.#keepsPromises ? this.#store.promisedTo(key) : undefined;

  #findHigherBallot(key: Key, ballot: Version): Version | undefined {
    const entry = { key, version: ballot };
    const highest = highestKnownVersion(
      findKnownVersions(entry, this.#store, this.#purgeGuard, this.bindingPromise(key)),
    );
    return highest !== undefined && compareVersion(highest, ballot) > 0 ? highest : undefined;
  }
}
