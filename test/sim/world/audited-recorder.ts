import { assert } from '../../../src/base/lib/assert.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import type { AnyMessage } from '../../../src/sim/trace/kinds.ts';
import type { Recorder } from '../../../src/sim/trace/recorder.ts';
import { freezeDeep, hashArrays } from '../../store/node/freeze.ts';

/** The events of a run, and the recorder that collects them. */
export interface Audit {
  readonly recorder: Recorder;
  readonly events: TraceEvent[];
}

/**
 * Creates a recorder that keeps every event and freezes every message when it is sent. So a node that changes a
 * sent message throws. Typed arrays cannot be frozen; they are hashed when the message is sent, and checked
 * when it arrives or is dropped.
 */
export function createAuditedRecorder(): Audit {
  const events: TraceEvent[] = [];
  const hashes = new Map<AnyMessage, number>();
  const onEvent = (event: TraceEvent): void => {
    events.push(event);
    if (event.kind === 'sent') hashes.set(freezeDeep(event.message), hashArrays(event.message));
    if (event.kind === 'received' || event.kind === 'dropped') {
      const { kind } = event.message;
      assert(
        hashes.get(event.message) === hashArrays(event.message),
        `somebody wrote into a ${kind} on its way`,
      );
    }
  };
  return { recorder: createRecorder({ onEvent }), events };
}
