import type { NodeId, RequestId } from '../../../base/model/ids.ts';
import type { OperationResult } from '../../../base/model/operation.ts';
import type { Tick } from '../../../base/model/time.ts';
import { Recorder, type RecorderOptions } from '../../../sim/trace/recorder.ts';
import { STORE_TRACE_FORMAT } from '../../../store/format/trace-format.ts';
import type { Input } from '../../../store/node/input.ts';
import type { Message } from '../../../store/node/message.ts';
import type { Note } from '../../../store/node/note.ts';

/**
 * Feeds a node's inputs and effects to a trace `Recorder`, which hashes them into a digest. Both the flight
 * recorder and the replay use it, so equal digests show that a replay behaved like the live node.
 */
export class EffectObserver {
  readonly #node: NodeId;
  readonly #recorder: Recorder;
  /** The time of the current input, which is also the time of its effects. */
  #now = 0 as Tick;

  constructor(node: NodeId, listeners: RecorderOptions = {}) {
    this.#node = node;
    this.#recorder = new Recorder(STORE_TRACE_FORMAT, listeners);
  }

  get digest(): string {
    return this.#recorder.digest.toString();
  }

  get sentCount(): number {
    return this.#recorder.sentCount;
  }

  get receivedCount(): number {
    return this.#recorder.receivedCount;
  }

  /** Only messages, timers and disk completions are trace events. Other inputs just advance the time. */
  onInput(input: Input): void {
    this.#now = input.now;
    if (input.kind === 'received')
      this.#recorder.recordReceived(input.now, this.#node, input.from, input.message);
    else if (input.kind === 'elapsed') this.#recorder.recordTimerFired(input.now, this.#node, input.timer);
    else if (input.kind === 'appended') this.#recorder.recordDurable(input.now, this.#node, input.index);
  }

  onSend(to: NodeId, message: Message): void {
    this.#recorder.recordSent(this.#now, this.#node, to, message);
  }

  onNote(note: Note): void {
    this.#recorder.recordNote(this.#now, this.#node, note);
  }

  onReply(request: RequestId, result: OperationResult): void {
    this.#recorder.recordRare({
      kind: 'replied',
      tick: this.#now,
      node: this.#node,
      request,
      outcome: result,
    });
  }
}
