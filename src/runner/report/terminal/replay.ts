import { toOneLine } from '../../../base/os/secrets.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { formatKey, formatValue, formatVersion } from '../../../sim/trace/format/name.ts';
import { NODE_WORDING } from '../../../sim/trace/format/wording.ts';
import type { HostState } from '../../run/host-state.ts';
import type { Paint } from './paint.ts';

const TICK_WIDTH = 7;
/** The width of the longest section labels, `members` and `records`. */
const LABEL_WIDTH = 7;

/**
 * Formats a trace event as one line for `orrery replay`, with drops and crashes highlighted.
 * @param text describes the event
 */
export function formatEventLine(event: TraceEvent, paint: Paint, text: string): string {
  const tick = paint.faint(`${event.tick}`.padStart(TICK_WIDTH));
  const isFault = event.kind === 'dropped' || event.kind === 'host-crashed';
  return toOneLine(`${tick}  ${isFault ? paint.bad(text) : text}`);
}

/** Formats a node's state at the end of a tick: its members, records, timers and custom protocol state. */
export function formatNodeState(
  hostState: HostState,
  tick: number,
  paint: Paint,
  wording = NODE_WORDING,
): readonly string[] {
  const {
    host,
    identity: nodeId,
    state: status,
    own: protocolJson,
    members,
    records,
    timers,
    clock,
  } = hostState;
  const name = host === nodeId ? wording.name(nodeId) : `${wording.name(nodeId)}, on host ${host}`;
  return [
    `${paint.strong(name)} at the end of ${wording.time(tick)}: ${status}, its clock shows ${clock}`,
    `  members  ${members.length === 0 ? 'none' : wording.names(members)}`,
    ...(protocolJson === undefined ? [] : formatSection('state', formatFields(protocolJson))),
    ...formatSection(
      'records',
      records.map(
        ({ key, value, version }) =>
          `${formatKey(key)} = ${formatValue(value)}${version ? `  ${paint.faint(formatVersion(version))}` : ''}`,
      ),
    ),
    ...formatSection(
      'timers',
      // `instance` tells apart timers of one purpose, and is 0 for a purpose that has only one.
      timers.map(
        ({ purpose, instance, due }) => `${purpose}${instance === 0 ? '' : ` ${instance}`} at ${due}`,
      ),
    ),
  ];
}

/** Formats a JSON object with one line per field. Other JSON values are returned as they are. */
function formatFields(json: string): readonly string[] {
  const state: unknown = JSON.parse(json);
  if (typeof state !== 'object' || state === null || Array.isArray(state)) return [json];
  return Object.entries(state).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
}

/** Formats a labeled list. The label appears only on the first line. */
function formatSection(label: string, texts: readonly string[]): readonly string[] {
  const lines = texts.length === 0 ? ['none'] : texts;
  return lines.map((text, index) => `  ${(index === 0 ? label : '').padEnd(LABEL_WIDTH)}  ${text}`);
}
