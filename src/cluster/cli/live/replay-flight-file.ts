import { existsSync } from 'node:fs';
import type { NodeId } from '../../../base/model/ids.ts';
import { tick } from '../../../base/model/time.ts';
import { describeSystemError, isSystemError } from '../../../base/os/system-error.ts';
import { badInput } from '../../../base/os/user-error.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { isCommonNote } from '../../../sim/trace/trace-format.ts';
import type { Node } from '../../../store/node/node.ts';
import type { Note } from '../../../store/node/note.ts';
import { CorruptDataError } from '../../server/codec/reader.ts';
import { replayFlight } from '../../server/flight/replay-flight.ts';
import { ServeError } from '../../server/serve-error.ts';
import type { ReplayedIncarnation } from '../../torture/replayed-incarnation.ts';

/**
 * Replays a flight record, the file of all inputs to one incarnation (boot) of a real node, and collects what
 * the checkers need. Used by `replay` and `torture`.
 * @param onEvent receives every event, with ticks (milliseconds) counted from the node's first input
 * @returns `undefined` if the file does not exist
 * @throws UserError if the record is unreadable or corrupt
 */
export function replayFlightFile(
  path: string,
  onEvent?: (event: TraceEvent) => void,
): ReplayedIncarnation | undefined {
  if (!existsSync(path)) return undefined;
  const notes: { readonly at: number; readonly note: Note }[] = [];
  const requests: ReplayedIncarnation['requests'][number][] = [];
  // Each input has two times: `at` is the wall clock, and `input.now` the node's own clock in ticks.
  let lastInputAt = 0;
  let firstTick = Number.POSITIVE_INFINITY;
  try {
    const replayed = replayFlight(path, {
      onInput: (input, at) => {
        lastInputAt = at;
        firstTick = Math.min(firstTick, input.now);
        if (input.kind === 'requested')
          requests.push({ at, request: input.request, operation: input.operation });
        if (input.kind === 'requested-many')
          for (const { request, operation } of input.requests) requests.push({ at, request, operation });
      },
      onRareEvent: (event) => {
        if (event.kind !== 'noted') return;
        const { note } = event;
        // The other common notes come from users' systems, which never run on real nodes.
        if (isCommonNote(note) && note.kind !== 'member-joined' && note.kind !== 'member-removed') return;
        notes.push({ at: lastInputAt, note });
      },
      ...(onEvent === undefined
        ? {}
        : { onEvent: (event) => onEvent({ ...event, tick: tick(event.tick - firstTick) }) }),
    });
    const { header, node, ...totals } = replayed;
    return {
      ...totals,
      node: header.id,
      incarnation: header.incarnation,
      startedAt: header.bootTick,
      notes,
      requests,
      finalState: surveyNode(node),
    };
  } catch (error) {
    if (error instanceof CorruptDataError)
      throw badInput(`${path}: damaged, or written by another version (${error.message})`);
    if (isSystemError(error)) throw badInput(`${path}: ${describeSystemError(error)}`);
    throw error instanceof ServeError ? badInput(error.message) : error;
  }
}

/** Lists the node's final keys and members, as the simulator does at the end of a run. */
function surveyNode(node: Node | undefined): ReplayedIncarnation['finalState'] {
  // A node that has left and handed over all its keys is no longer part of the cluster's state.
  if (node === undefined || (node.hasLeft && node.allKeys().length === 0)) return undefined;
  const records = node.allKeys().flatMap((key) => {
    const record = node.getRecord(key);
    const replicas: readonly NodeId[] = node.getReplicas(key);
    return record === undefined ? [] : [{ ...record, replicas }];
  });
  return { members: [...node.members()], records };
}
