import { openStream } from '../../../base/lib/random.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { RecorderOptions } from '../../../sim/trace/recorder.ts';
import type { Effects } from '../../../store/node/effect.ts';
import { GatedNode } from '../../../store/node/identity/gated-node.ts';
import type { Input } from '../../../store/node/input.ts';
import type { Node } from '../../../store/node/node.ts';
import type { NodeOptions } from '../../../store/node/node-options.ts';
import { LogReplay } from '../replay-log.ts';
import { type FlightHeader, openFlight } from './flight-file.ts';
import { EffectObserver } from './observer.ts';

/** The result of replaying a flight record, the file of all inputs of one run of a live node. */
export interface ReplayedFlight {
  readonly header: FlightHeader;
  /** Whether another release wrote the record, whose digests are then not compared. */
  readonly ofOtherRelease: boolean;
  readonly inputCount: number;
  /** The final hash of all inputs and effects. */
  readonly digest: string;
  /** How many recorded digests the replay was compared with. */
  readonly checkedDigestCount: number;
  /** Messages sent and received. */
  readonly sentCount: number;
  readonly receivedCount: number;
  /** The number of inputs before the first digest mismatch; undefined if the replay matched throughout. */
  readonly inputCountAtMismatch: number | undefined;
  /** The node after the last input; undefined if the process was never granted its node ID. */
  readonly node: Node | undefined;
  /** The node's clock at the last input, in Unix milliseconds. */
  readonly endedAt: number;
}

export interface FlightListeners extends Pick<RecorderOptions, 'onEvent'> {
  /** Called for each note and client reply, in order. Their times are from the node's clock. */
  readonly onRareEvent?: (event: RareEvent) => void;
  /** Called before the node processes an input. `at` is the wall-clock time, in Unix microseconds. */
  readonly onInput?: (input: Input, at: number, header: FlightHeader) => void;
}

/** Returns the options of the core node. The live node uses it too, so a replay draws the same numbers. */
export function createNodeOptions(header: FlightHeader, { state, entryCount }: LogReplay): NodeOptions {
  const { seed, id, incarnation, nextIndex } = header;
  return {
    ...header,
    recovered: { state, entryCount, nextIndex },
    openStream: (name) => openStream(seed, `node/n${id}/${incarnation}/${name}`),
  };
}

/**
 * Replays a flight record on a fresh node. The core is deterministic, so it goes through the same states,
 * which the recorded digests verify.
 * @throws ServeError if the file is not a flight record
 * @throws CorruptDataError if it is damaged
 */
export function replayFlight(path: string, listeners: FlightListeners = {}): ReplayedFlight {
  const { header, ofOtherRelease, recovered, frames } = openFlight(path);
  const observer = new EffectObserver(header.id, listeners);
  const replay = new LogReplay();
  for (const entry of recovered) replay.apply(entry);
  const nodeOptions = createNodeOptions(header, replay);
  // A `GatedNode` starts the core node only once the other nodes have granted this process its node ID.
  const gatedNode = new GatedNode(nodeOptions, header.bootTick);
  const effects = createObservedEffects(observer);
  let replayedCount = 0;
  let digestCount = 0;
  let countAtMismatch: number | undefined;
  let lastTick: number = header.bootTick;
  for (const frame of frames) {
    if (frame.kind === 'digest') {
      digestCount += 1;
      if (frame.digest !== observer.digest) countAtMismatch ??= replayedCount;
      continue;
    }
    replayedCount += 1;
    lastTick = frame.input.now;
    listeners.onInput?.(frame.input, frame.atMicros, header);
    observer.onInput(frame.input);
    gatedNode.step(frame.input, effects);
  }
  return {
    header,
    ofOtherRelease,
    inputCount: replayedCount,
    digest: observer.digest,
    checkedDigestCount: digestCount,
    sentCount: observer.sentCount,
    receivedCount: observer.receivedCount,
    inputCountAtMismatch: countAtMismatch,
    node: gatedNode.node,
    endedAt: lastTick,
  };
}

/** Creates effects that do no I/O. The results of the original I/O are already in the record, as inputs. */
function createObservedEffects(observer: EffectObserver): Effects {
  const ignore = (): void => {};
  return {
    send: (to, message) => observer.onSend(to, message),
    sendAll: (to, message) => {
      for (const receiver of to) observer.onSend(receiver, message);
    },
    note: (note) => observer.onNote(note),
    reply: (request, result) => observer.onReply(request, result),
    setTimer: ignore,
    cancelTimer: ignore,
    append: ignore,
    snapshot: ignore,
    replyKeys: ignore,
    deliver: ignore,
  };
}
