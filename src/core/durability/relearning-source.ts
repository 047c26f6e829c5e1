import { compareText } from '../../lib/order.ts';
import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { TargetIncarnations } from '../replication/target-incarnations.ts';
import type { RingView } from '../ring/ring-view.ts';
import { listVersions } from '../version.ts';
import type { WriteAheadLog } from './write-ahead-log.ts';

/** Keys in one page. The next page is sent when the node holds these. */
const PAGE_KEYS = 256;

/**
 * Helps another replica that has lost log entries: reports which records it should hold, and from then on ignores
 * requests that target an earlier incarnation of it.
 *
 * So no coordinator can make up a quorum from a reply that the earlier incarnation sent and a later reply of this
 * node, which would be a write that the other replica has not relearned. This needs no clock, and it survives
 * restarts.
 */
export class RelearningSource {
  readonly #self: NodeId;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #log: WriteAheadLog;
  /** For each node that has relearned: the incarnation that got the report, even if that is not durable yet. */
  readonly #relearnedIncarnations: Map<NodeId, number>;

  constructor(options: {
    readonly id: NodeId;
    readonly view: RingView;
    readonly store: RecordStore;
    readonly log: WriteAheadLog;
  }) {
    this.#self = options.id;
    this.#view = options.view;
    this.#store = options.store;
    this.#log = options.log;
    this.#relearnedIncarnations = new Map(options.log.state.relearnedIncarnations);
  }

  /** Whether a request targets no incarnation that ended before its node relearned. */
  acceptsTargets({ incarnations }: TargetIncarnations): boolean {
    if (incarnations === undefined || this.#relearnedIncarnations.size === 0) return true;
    return incarnations.every(
      ({ node, incarnation }) => incarnation >= (this.#relearnedIncarnations.get(node) ?? 0),
    );
  }

  /**
   * Reports a page of the keys that the asking node should hold. A node that does not know which of its own
   * entries are lost cannot report.
   */
  recall(from: NodeId, message: Extract<Message, { kind: 'recall' }>, effects: Effects): void {
    const { after, incarnation } = message;
    // A node that is not on this node's ring owns nothing here; an empty page would tell it that it should hold
    // nothing.
    const { lostKeys, hasUnidentifiedLoss } = this.#log.state;
    if (hasUnidentifiedLoss || !this.#view.isMember(from)) return;
    this.#rejectEarlierIncarnations(from, incarnation, effects);
    const isOwnedByAsker = (key: Key | undefined): key is Key =>
      key !== undefined &&
      (after === undefined || compareText(key, after) > 0) &&
      this.#view.getReplicas(key).includes(from);
    const owned = this.#store.keysWithPromises().filter(isOwnedByAsker);
    const page = owned.slice(0, PAGE_KEYS);
    const upTo = owned.length > PAGE_KEYS ? page.at(-1) : undefined;
    // Includes records that are not durable yet: they were requested before this node began to ignore the
    // earlier incarnation.
    const entries = listVersions(page, (key) => this.#store.newest(key)?.version);
    const promises = listVersions(page, (key) => this.#store.promisedTo(key));
    const members = [this.#self, ...this.#view.others];
    const lostKeysOfPage = [...lostKeys]
      .filter(isOwnedByAsker)
      .filter((key) => upTo === undefined || compareText(key, upTo) <= 0)
      .sort(compareText);
    const reply: Message = {
      kind: 'recalled',
      after,
      entries,
      promises,
      upTo,
      members,
      ...(lostKeys.size === 0 ? {} : { lostKeys: lostKeysOfPage }),
    };
    this.#log.acknowledge({ to: from, message: reply }, effects);
  }

  #rejectEarlierIncarnations(node: NodeId, incarnation: number, effects: Effects): void {
    if ((this.#relearnedIncarnations.get(node) ?? 0) >= incarnation) return;
    this.#relearnedIncarnations.set(node, incarnation);
    this.#log.append({ kind: 'peer-relearned', node, incarnation }, effects);
  }
}
