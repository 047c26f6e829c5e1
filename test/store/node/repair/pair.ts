import { must } from '../../../../src/base/lib/assert.ts';
import { openStream } from '../../../../src/base/lib/random.ts';
import { type Key, key, type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { type Tick, tick } from '../../../../src/base/model/time.ts';
import { downgradeMessage } from '../../../../src/store/format/message.ts';
import { getKeysPerStep } from '../../../../src/store/node/core/stabilizer/key-sweep.ts';
import { createTimerId, type Timer } from '../../../../src/store/node/core/timer.ts';
import type { Input } from '../../../../src/store/node/input.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { Node } from '../../../../src/store/node/node.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import type { Settings } from '../../../../src/store/node/settings.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { RecordedEffects } from '../recorded-effects.ts';

const STABILIZE = createTimerId('stabilize');
const BUILD_TREES = createTimerId('anti-entropy', 3);

/** The log of a node that holds these keys, all in one version. */
export function putAll(keys: readonly Key[], counter = 1): readonly LogEntry[] {
  const version = { counter, writer: nodeId(9), incarnation: 1 };
  return keys.map((name) => ({ kind: 'put', record: { key: name, version, value: 'v' } }));
}

export function manyKeys(count: number): readonly Key[] {
  return Array.from({ length: count }, (_, nth) => key(`key${nth}`));
}

/** Two nodes that know each other, each with its own log, on a network that loses nothing and takes no time. */
export class Pair {
  readonly nodes: readonly Node[];
  /** All messages about records since the last round, in order. */
  messages: Message[] = [];
  maxPurgesPerStep = 0;
  #now = 10;

  constructor(logs: readonly [readonly LogEntry[], readonly LogEntry[]], settings: Partial<Settings> = {}) {
    this.nodes = logs.map(
      (entries, index) =>
        new Node(
          {
            id: nodeId(index + 1),
            incarnation: 1,
            introducers: [nodeId(1)],
            settings: { ...DRILL, agreedRing: false, ...settings },
            openStream: (name) => openStream(1, `node/n${index + 1}/${name}`),
            recovered: { entries, nextIndex: entries.length },
          },
          tick(0),
        ),
    );
    this.#step(1, { kind: 'received', now: tick(this.#now), from: nodeId(2), message: JOIN });
    // With many keys, a node looks through them in several steps, and compares nothing meanwhile.
    const stepCount = Math.ceil(Math.max(logs[0].length, logs[1].length) / getKeysPerStep(DRILL));
    if (stepCount > 1) for (let step = 0; step < stepCount; step += 1) this.stabilize();
  }

  node(number: number): Node {
    return must(this.nodes[number - 1], `node ${number}`);
  }

  /** Whether the two nodes are partitioned. */
  isPartitioned = false;

  /** Whether the messages have the form of 0.14.0, so that each node takes the other for one of that release. */
  hasOldNode = false;

  /**
   * Delivers a message from the other node.
   * @returns the replies
   */
  receive(number: number, message: Message): readonly Message[] {
    this.messages = [];
    this.#step(number, { kind: 'received', now: tick(this.#now), from: nodeId(3 - number), message });
    return this.messages;
  }

  /** A third node asks one of the two to let it join. */
  admit(number: number, stranger: number): void {
    this.#step(number, { kind: 'received', now: tick(this.#now), from: nodeId(stranger), message: JOIN });
  }

  /** One of the two begins a round of comparison, which runs to its end. */
  round(by = 1): readonly Message[] {
    for (const number of [1, 2]) this.#elapse(number, BUILD_TREES);
    this.messages = [];
    this.#elapse(by, createTimerId('anti-entropy'));
    this.stabilize();
    return this.messages;
  }

  /** Both nodes take one step of stabilization. */
  stabilize(): void {
    for (const number of [1, 2]) this.#elapse(number, STABILIZE);
  }

  /** One of the two asks the other to report what it should hold, as after losing log entries. */
  relearn(by: number): void {
    this.#elapse(by, createTimerId('relearn'));
  }

  get now(): Tick {
    return tick(this.#now);
  }

  pass(ticks: number): void {
    this.#now += ticks;
  }

  #elapse(number: number, which: Timer): void {
    this.#step(number, { kind: 'elapsed', now: tick(this.#now), timer: which });
  }

  /** One step, and all steps that follow from its messages. */
  #step(number: number, input: Input): void {
    const effects = new RecordedEffects();
    this.node(number).step(input, effects);
    const taken = effects.take();
    const purges = taken.filter(
      (effect) => effect.kind === 'note' && effect.note.kind === 'tombstone-purged',
    );
    this.maxPurgesPerStep = Math.max(this.maxPurgesPerStep, purges.length);
    for (const effect of taken) {
      if (effect.kind === 'send') this.#deliver(nodeId(number), effect.to, effect.message);
      if (effect.kind === 'set-timer' && effect.timer === BUILD_TREES) this.#elapse(number, BUILD_TREES);
      if (effect.kind === 'set-timer' && effect.timer === TIMERS.purge) this.#elapse(number, TIMERS.purge);
      if (effect.kind === 'append')
        this.#step(number, { kind: 'appended', now: tick(this.#now), index: effect.index });
    }
  }

  #deliver(from: NodeId, to: NodeId, sent: Message): void {
    const message = this.hasOldNode ? downgradeMessage(sent) : sent;
    if (this.isPartitioned || message === undefined) return;
    if (message.kind !== 'join' && message.kind !== 'joined' && message.kind !== 'gossip')
      this.messages.push(message);
    if (to <= 2) this.#step(to, { kind: 'received', now: tick(this.#now), from, message });
  }
}

const JOIN: Message = { kind: 'join', incarnation: 1, beat: 1 };
