import type { Operation, OperationResult } from '../../../base/model/operation.ts';
import type { WatchEvent } from '../../../base/model/watch-event.ts';
import { formatKey, formatValue, formatVersion } from './name.ts';

/** Formats a client operation for people: `read k`, `put k = 'red' for 50 ticks`, `cas k: 'red' to 'blue'`. */
export function formatOperation(operation: Operation): string {
  const key = formatKey(operation.key);
  if (operation.kind === 'read' || operation.kind === 'delete') return `${operation.kind} ${key}`;
  const ttlText = operation.ttl === undefined ? '' : ` for ${operation.ttl} ticks`;
  return operation.kind === 'cas'
    ? `cas ${key}: ${formatValue(operation.expected)} to ${formatValue(operation.value)}${ttlText}`
    : `${operation.kind} ${key} = ${formatValue(operation.value)}${ttlText}`;
}

/** Formats the result of an operation: `ok, 'red'` or `failed (not-found)`. */
export function formatOutcome(outcome: OperationResult): string {
  if (hasNoReason(outcome)) return outcome.kind;
  if (outcome.kind !== 'ok') return `${outcome.kind} (${outcome.reason})`;
  return outcome.value === null ? 'ok' : `ok, ${formatValue(outcome.value)}`;
}

/** The trace has `timeout` for whatever leaves the fate of a write open, also for a service's immediate error. */
export function hasNoReason(outcome: OperationResult): boolean {
  return outcome.kind === 'unknown' && outcome.reason === 'timeout';
}

/** Formats an event that a watch sends to its client: a changed key, or a progress marker. */
export function formatWatchEvent(event: WatchEvent): string {
  if (event.kind === 'reached') return 'all changes up to here are reported';
  const { key, value, version } = event;
  const versionText = version === undefined ? '' : ` as ${formatVersion(version)}`;
  return `${formatKey(key)} = ${formatValue(value)}${versionText}`;
}
