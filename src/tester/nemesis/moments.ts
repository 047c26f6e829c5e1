/**
 * Finds the rare moments of a cluster without knowing its protocol. A moment is rare if its host has had none of its kind
 * for a while. That leaves out heartbeats and the steady load, and keeps elections, catching up and snapshots.
 */

import { cut, isText } from '../../base/lib/readable-text.ts';
import { toPlainText } from '../../base/lib/terminal-codes.ts';
import { RANDOM_VALUE_LENGTH } from '../../sim/clients/draw-operation.ts';
import { type DiskEvent, UNLOGGED_CHANGE } from '../../sim/trace/disk-event.ts';
import { findServer, type RareEvent } from '../../sim/trace/event.ts';
import type { SocketEvent } from '../../sim/trace/socket-event.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import type { SecretMasks } from '../../sim/world/simulation-options.ts';
import type { RoundLimits } from '../plan/rounds/limits.ts';

/** Something that a server has just done. */
export interface Moment {
  readonly host: number;
  /** The same for moments that are alike, such as `prints "became leader in term #"`. */
  readonly label: string;
  /** The label together with that of the host's previous moment, which tells apart two paths to one sync. */
  readonly situation: string;
}

export const ACKNOWLEDGEMENT = 'acknowledges a write';

/** The share of the failover time that must have passed since the last moment of a kind. Heartbeats come more often. */
const QUIET_SHARE = 0.3;
const MAX_LINE_LENGTH = 160;
/** The kind of a message usually stands in its first bytes. */
const MESSAGE_HEAD_LENGTH = 24;
const MESSAGES_PER_HOST = 8;
const BLOCK_BYTES = 4096;
const FILE_VERBS = { rename: 'renames a file to', resize: 'resizes', unlink: 'deletes' } as const;

export class MomentWatch {
  /** How many more writes like the last fit into the current block of the file that is written most often. */
  fittingWrites = Infinity;
  readonly disks = { followsChanges: false, record: (event: DiskEvent): void => this.#addDiskEvent(event) };
  readonly #masks: SecretMasks | undefined;
  readonly #writeCounts = new Map<string, number>();
  #lastWrite = '';
  #maxWriteCount = 0;
  readonly #servers: readonly number[];
  readonly #hostCount: number;
  readonly #peerConnections = new Set<string>();
  readonly #openWrites = new Set<number>();
  /** The file that each host has changed last. */
  readonly #lastPaths = new Map<number, string>();
  readonly #quietTicks: number;
  /** When each host last had each label. */
  readonly #lastTicks = new Map<string, number>();
  /** A fault can only come between ticks, so the first moment of a host stands for all that it has in a tick. */
  readonly #moments = new Map<number, Moment>();
  readonly #lastLabels = new Map<number, string>();
  readonly #lastSenders: number[] = [];
  #tick = 0;

  constructor({ servers, failoverTicks }: RoundLimits, hostCount: number, masks: SecretMasks | undefined) {
    this.#masks = masks;
    this.#quietTicks = QUIET_SHARE * failoverTicks;
    this.#servers = servers;
    this.#hostCount = hostCount;
  }

  /** Call this in each tick, for its rare moments. The first call begins the watch, which a set-up would only slow down. */
  take(): readonly Moment[] {
    this.disks.followsChanges = true;
    this.#tick += 1;
    if (this.#moments.size === 0) return [];
    const moments = [...this.#moments.values()];
    this.#moments.clear();
    return moments;
  }

  /** Returns the host that has lately sent the most messages to others, as a leader does. */
  findBusiest(hosts: readonly number[]): number {
    const count = (host: number): number => this.#lastSenders.filter((sender) => sender === host).length;
    return hosts.reduce((busiest, host) => (count(host) > count(busiest) ? host : busiest));
  }

  record(event: SocketEvent): void {
    const { host } = event;
    if (event.kind === 'connect' && host !== event.server && this.#servers.includes(host))
      this.#peerConnections.add(event.connection);
    if (event.kind !== 'write' || this.#tick === 0 || !this.#peerConnections.has(event.connection)) return;
    if (this.#lastSenders.push(host) > MESSAGES_PER_HOST * this.#servers.length) this.#lastSenders.shift();
    if (!isText(event.bytes.slice(0, MESSAGE_HEAD_LENGTH))) return;
    const head =
      this.#masks?.maskStart(event.bytes, MESSAGE_HEAD_LENGTH) ?? event.bytes.slice(0, MESSAGE_HEAD_LENGTH);
    // The last word may be cut off.
    this.#add(
      host,
      `sends "${toShape(event.bytes.length > MESSAGE_HEAD_LENGTH ? head.replace(/\W*\w*$/, '') : head, this.#masks)}"`,
    );
  }

  addEvent(event: RareEvent): void {
    if (event.kind === 'requested' && event.operation.kind !== 'read') this.#openWrites.add(event.request);
    if (event.kind === 'replied' && this.#openWrites.delete(event.request) && event.outcome.kind === 'ok')
      this.#add(hostNumber(findServer(event) ?? event.node, this.#hostCount), ACKNOWLEDGEMENT);
    if (event.kind === 'noted' && event.note.kind === 'action' && event.note.phase === 'began')
      this.#add(hostNumber(event.node, this.#hostCount), `gets the action ${event.note.name}`);
    if (event.kind === 'noted' && event.note.kind === 'said')
      this.#add(
        hostNumber(event.node, this.#hostCount),
        `prints "${cut(toShape(event.note.text, this.#masks), MAX_LINE_LENGTH)}"`,
      );
  }

  #addDiskEvent(event: DiskEvent): void {
    const { host, kind } = event;
    // Another observer may ask for more events, which must not change the run.
    if (this.#tick === 0 || ('change' in event && event.change === UNLOGGED_CHANGE)) return;
    if (kind === 'create') return;
    if (event.kind === 'write') this.#addWrite(toShape(event.path), event.offset, event.bytes.length);
    if ('path' in event) this.#lastPaths.set(host, event.path);
    if (kind === 'write' || kind === 'power-failure' || kind === 'durable') return;
    this.#add(
      host,
      `${kind === 'sync' ? 'syncs' : FILE_VERBS[kind]} ${toShape(this.#lastPaths.get(host) ?? '', this.#masks)}`,
    );
  }

  /** The many writes of one snapshot count once. */
  #addWrite(file: string, offset: number, length: number): void {
    const count = (this.#writeCounts.get(file) ?? 0) + Number(this.#lastWrite !== file + this.#tick);
    this.#writeCounts.set(file, count);
    this.#lastWrite = file + this.#tick;
    this.#maxWriteCount = Math.max(this.#maxWriteCount, count);
    if (count === this.#maxWriteCount)
      this.fittingWrites = Math.floor((BLOCK_BYTES - ((offset + length) % BLOCK_BYTES)) / length);
  }

  #add(host: number, label: string): void {
    if (!this.disks.followsChanges || !this.#servers.includes(host)) return;
    const key = `${host} ${label}`;
    const isRare = this.#tick - (this.#lastTicks.get(key) ?? -Infinity) >= this.#quietTicks;
    this.#lastTicks.set(key, this.#tick);
    if (!isRare || this.#moments.has(host)) return;
    this.#moments.set(host, {
      host,
      label,
      situation: `${this.#lastLabels.get(host) ?? 'runs'}, and then ${label}`,
    });
    this.#lastLabels.set(host, label);
  }
}

/**
 * Replaces numbers, IDs and the random values of the workload. A secret is masked first, while it is whole. Saved
 * findings name their moments by these shapes, so `maskVaryingWords` cannot take the place of this.
 */
function toShape(text: string, masks?: SecretMasks): string {
  const plain = toPlainText(text);
  return (masks?.maskText(plain) ?? plain)
    .replaceAll(/\w+/g, (word) => (/\d/.test(word) || word.length === RANDOM_VALUE_LENGTH ? '#' : word))
    .replaceAll(/\s+/g, ' ');
}
