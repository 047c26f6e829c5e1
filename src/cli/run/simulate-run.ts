import { simulate } from '../../hosted/simulate.ts';
import type { MessageCounts } from '../../report/result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { DbgLog } from '../../trace/classic/dbg-log.ts';
import { MessageCount } from '../../trace/classic/message-count.ts';
import { formatStatsLine } from '../../trace/classic/stats-log.ts';
import type { Digest } from '../../trace/digest.ts';
import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import { LineBuffer } from '../../trace/line-buffer.ts';
import { Recorder } from '../../trace/recorder.ts';

/** Writes the next part of a file. */
export type WriteChunk = (chunk: string) => void;

/** Receivers of the logs and events of a run, while it runs. */
export interface RunListeners {
  readonly dbgLog?: WriteChunk;
  readonly statsLog?: WriteChunk;
  readonly messageCountLog?: WriteChunk;
  readonly onRareEvent?: (event: RareEvent) => void;
  readonly onEvent?: (event: TraceEvent) => void;
}

export interface SimulatedRun {
  readonly digest: Digest;
  readonly messages: MessageCounts;
}

/** Simulates a scenario to its end. The listeners cannot influence the run. */
export function simulateRun(scenario: Scenario, listeners: RunListeners): SimulatedRun {
  const { statsLog, messageCountLog, onEvent } = listeners;
  const dbgLog = listeners.dbgLog === undefined ? undefined : new DbgLog(listeners.dbgLog);
  const stats = statsLog === undefined ? undefined : new LineBuffer(statsLog);
  const table = messageCountLog === undefined ? undefined : new MessageCount(scenario.hosts.length);
  const recorder = new Recorder({
    onRareEvent: (event) => {
      dbgLog?.add(event);
      const line = stats === undefined ? undefined : formatStatsLine(event);
      if (line !== undefined) stats?.add(line);
      listeners.onRareEvent?.(event);
    },
    ...(onEvent === undefined ? {} : { onEvent }),
    ...(table === undefined ? {} : { reader: table }),
  });
  try {
    simulate(scenario, recorder);
  } finally {
    dbgLog?.end();
    stats?.flush();
  }
  if (messageCountLog !== undefined && table !== undefined) {
    recorder.digest.flush();
    const lines = new LineBuffer(messageCountLog);
    // The buffer adds the newline that each chunk has already.
    for (const chunk of table.chunks(scenario.endTick)) lines.add(chunk.slice(0, -1));
    lines.flush();
  }
  const { sentCount: sent, receivedCount: received } = recorder;
  return { digest: recorder.digest, messages: { sent, received, undelivered: sent - received } };
}

/** Simulates a scenario only for the digest of its run. */
export function computeDigest(scenario: Scenario): string {
  const recorder = new Recorder();
  simulate(scenario, recorder);
  return `${recorder.digest}`;
}
