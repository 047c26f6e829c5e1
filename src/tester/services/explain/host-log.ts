/** The log of a host: what its programs print, between lines on what happens to the host. */
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { type DiskEvent, formatDroppedFile, formatLossCause } from '../../../sim/trace/disk-event.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { formatAction } from '../../../sim/trace/format/action.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { formatLogLine } from '../../../sim/trace/process-note.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';

export interface LogLine {
  readonly tick: number;
  readonly host: number;
  readonly text: string;
  /** False for what a program has printed. */
  readonly isOwn: boolean;
}

export function toLogLines(event: TraceEvent, hostCount: number): readonly LogLine[] {
  if (event.kind === 'fault-installed')
    return (event.groups?.flat() ?? []).map((host) => ({
      tick: event.tick,
      host,
      text: 'a partition cuts it off from some hosts',
      isOwn: true,
    }));
  if (!('node' in event)) return [];
  const text = describe(event);
  const isOwn = event.kind !== 'noted' || event.note.kind !== 'said';
  return text === undefined
    ? []
    : [{ tick: event.tick, host: hostNumber(event.node, hostCount), text: toPlainText(text), isOwn }];
}

export function listDroppedLines(event: DiskEvent): readonly LogLine[] {
  if (event.kind !== 'power-failure') return [];
  const { tick, host, dropped } = event;
  return dropped.map((file) => ({
    tick,
    host,
    text: `the power failure drops ${formatDroppedFile(file)}${formatLossCause(file)}`,
    isOwn: true,
  }));
}

/** A mark in each line tells the simulator's own words from a program's, whatever that prints. */
export function formatHostLogLine({ tick, text, isOwn }: LogLine): string {
  const prefix = `${`${tick}`.padStart(7)} ms ${isOwn ? '*' : '|'} `;
  return text
    .split('\n')
    .map((line) => prefix + sanitize(line))
    .join('\n');
}

function describe(event: TraceEvent): string | undefined {
  switch (event.kind) {
    case 'noted':
      if (event.note.kind === 'action') return formatAction(event.note);
      return event.note.kind === 'process-waits' ? undefined : formatLogLine(event.note);
    case 'disk-changed':
      return event.fault === 'sound' ? undefined : `its disk has the fault ${event.fault}`;
    case 'host-started':
      return 'starts';
    case 'host-crashed':
      return 'is without power';
    case 'crash-point-reached':
      return `stops at the crash point \`${event.point}\``;
    case 'host-paused':
      return 'is paused';
    case 'host-resumed':
      return 'resumes';
    case 'leader-changed':
      return 'leads';
    default:
      return undefined;
  }
}
