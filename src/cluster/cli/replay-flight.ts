import { formatCount } from '../../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { suggestFile } from '../../base/os/missing-file.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import { out } from '../../cli/output.ts';
import { choosePaint } from '../../cli/paint.ts';
import { printAll } from '../../cli/replay/print-events.ts';
import { checkKinds, findNode, type ReplayOptions, refuseLook } from '../../cli/replay/replay.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { formatEventLine, formatNodeState } from '../../runner/report/terminal/replay.ts';
import { EventSelection } from '../../runner/run/select-events.ts';
import { describeEvent } from '../../runner/run/trace.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { OTHER_RELEASE_REMARK, type ReplayedIncarnation } from '../torture/replayed-incarnation.ts';
import { withLiveBundle } from './live/live-bundle.ts';

/**
 * Implements `replay` for a flight record, the file of all inputs to one incarnation (boot) of a real node.
 * Prints the resulting events, with ticks in milliseconds since the node started.
 * @returns a failure status if the replay diverges from the digests in the record
 */
export async function replayFlight(options: ReplayOptions): Promise<ExitStatus> {
  checkKinds(options);
  refuseLook(options, 'a flight record');
  const { target: recordFile, until = Number.POSITIVE_INFINITY } = options;
  const [requestedNode, paint] = [findNode(options.node), await choosePaint(options.color)];
  const events: TraceEvent[] = [];
  // A record holds the events of one node only, so `--node` is checked below and not used as a filter.
  const selection = new EventSelection({ ...options, until, node: undefined });
  // The code of real nodes is in a separate bundle, which is loaded on demand.
  const replayed = await withLiveBundle(async (live) =>
    live.replayFlightFile(recordFile, (event) => {
      if (selection.matches(event)) events.push(event);
    }),
  );
  // `undefined` means that the file does not exist.
  if (replayed === undefined) throw badInput(`${recordFile}: no such file${suggestFile(recordFile)}`);
  if (requestedNode !== undefined && requestedNode !== replayed.node)
    throw badUsage(`--node is n${requestedNode}; allowed: n${replayed.node}, which wrote this record`);
  printAll(events, (event) => formatEventLine(event, paint, describeEvent(event)), paint);
  // `--node` also asks for the node's state.
  if (requestedNode !== undefined) {
    const lastTick = replayed.endedAt - replayed.startedAt;
    out.lines(formatNodeState(createFinalState(replayed), lastTick, paint));
  }
  return printSummary(replayed, paint);
}

function printSummary(replayed: ReplayedIncarnation, paint: Paint): ExitStatus {
  const { node, incarnation, digest, inputCountAtMismatch: differingInput } = replayed;
  const counts = `${formatCount(replayed.inputCount, 'input')}, ${formatCount(replayed.sentCount, 'message')} sent`;
  out.line(`${paint.strong(`node ${node}, incarnation ${incarnation}`)}  ${counts}, digest ${digest}`);
  if (differingInput === undefined) {
    const match = `the replay matches the record in ${formatCount(replayed.checkedDigestCount, 'digest')}`;
    out.line(`  ${replayed.ofOtherRelease ? OTHER_RELEASE_REMARK : match}`);
    return EXIT.ok;
  }
  const difference = `the replay differs from the record before input ${differingInput}`;
  out.line(paint.bad(`  ${difference}; another build may have written it`));
  return EXIT.failed;
}

/** Returns the node's state after its last input, in the form of a simulated host's. It lists no timers. */
function createFinalState(replayed: ReplayedIncarnation): Parameters<typeof formatNodeState>[0] {
  const { node, startedAt, endedAt, finalState } = replayed;
  // The final state (the node's members and records) is undefined if the node had left the ring.
  const { members = [], records = [] } = finalState ?? {};
  return {
    host: node,
    identity: node,
    state: 'up',
    clock: endedAt - startedAt,
    members,
    records,
    memberTable: [],
    timers: [],
  };
}
