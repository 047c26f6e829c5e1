import type { Effects } from '../../core/effect.ts';
import { GatedNode } from '../../core/identity/gated-node.ts';
import type { Input } from '../../core/input.ts';
import type { Node } from '../../core/node.ts';
import { openStream } from '../../lib/random.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { RecorderOptions } from '../../trace/recorder.ts';
import type { FlightHead } from './flight-file.ts';
import { openFlight } from './flight-file.ts';
import { EffectObserver } from './observer.ts';

/** The result of replaying a flight record. */
export interface ReplayedFlight {
  readonly head: FlightHead;
  /** The number of inputs that were replayed. */
  readonly inputs: number;
  /** The final hash of all inputs and effects. */
  readonly digest: string;
  /** The number of recorded digests that the replay was compared with. */
  readonly checkedDigests: number;
  /** The numbers of messages sent and received. */
  readonly sent: number;
  readonly received: number;
  /** The number of inputs before the first digest mismatch; undefined if the replay matched throughout. */
  readonly firstDifferenceAt: number | undefined;
  /** The node after the last input; undefined if the process was never granted its node ID. */
  readonly node: Node | undefined;
  /** The node's clock at the last input. */
  readonly endedAt: number;
}

export interface FlightListeners extends Pick<RecorderOptions, 'onEvent'> {
  /** Called for each note and client reply, in order. Their times are from the node's clock. */
  readonly onRareEvent?: (event: RareEvent) => void;
  /** Called before the node processes an input. `at` is the wall-clock time, in Unix microseconds. */
  readonly onInput?: (input: Input, at: number, head: FlightHead) => void;
}

/**
 * Returns a factory for a node's named random streams. The live node uses it too, so a replay draws the same
 * numbers.
 */
export function openRandomStreams({
  seed,
  id,
  incarnation,
}: Pick<FlightHead, 'seed' | 'id' | 'incarnation'>) {
  return (name: string) => openStream(seed, `node/n${id}/${incarnation}/${name}`);
}

/**
 * Replays a flight record (the file of all inputs of a live node) on a fresh node. The core is deterministic,
 * so it goes through the same states, which the recorded digests verify.
 * @throws ServeError if the file is not a flight record
 * @throws CorruptDataError if it is damaged
 */
export function replayFlight(path: string, listeners: FlightListeners = {}): ReplayedFlight {
  const { head, recovered, frames } = openFlight(path);
  const observer = new EffectObserver(head.id, listeners);
  const { id, incarnation, name: nonce, begun: bootedAt, introducers, founders, settings, nextIndex } = head;
  const gatedNode = new GatedNode(
    {
      id,
      incarnation,
      introducers,
      founders,
      settings,
      ...(nonce === undefined ? {} : { nonce }),
      openStream: openRandomStreams(head),
      recovered: { entries: recovered, nextIndex },
    },
    bootedAt,
  );
  const effects = createObservedEffects(observer);
  let inputCount = 0;
  let checkedDigests = 0;
  let firstDifferenceAt: number | undefined;
  let endedAt: number = bootedAt;
  for (const frame of frames) {
    if (frame.kind === 'digest') {
      checkedDigests += 1;
      if (frame.digest !== observer.digest) firstDifferenceAt ??= inputCount;
      continue;
    }
    inputCount += 1;
    endedAt = frame.input.now;
    listeners.onInput?.(frame.input, frame.at, head);
    observer.onInput(frame.input);
    gatedNode.step(frame.input, effects);
  }
  const { digest, sentCount: sent, receivedCount: received } = observer;
  return {
    head,
    inputs: inputCount,
    digest,
    checkedDigests,
    sent,
    received,
    firstDifferenceAt,
    node: gatedNode.node,
    endedAt,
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
