import { reactive, ref } from 'vue';
import type { Playback } from '../../runner/report/recording/playback.ts';
import { listMessageGroups, type MessageGroup } from '../world/families.ts';

/** The filter of the message diagram and the event list. It is page-wide, so it survives switching tabs. */
export const filter = {
  /** What the user has chosen, by the label of the group. */
  isShownByLabel: reactive(new Map<string, boolean>()),
  /** The text that the event list searches for. */
  query: ref(''),
  /** If set, only events that involve this node are shown. */
  onlyNode: ref<number>(),
  /** If set, the diagram shows only the messages between these two nodes, and gossip is not hidden by default. */
  onlyPair: ref<readonly number[]>(),
};

/** What was searched in one testcase would hide the events of another. */
export function clearSearch(): void {
  filter.query.value = '';
  filter.onlyNode.value = undefined;
}

/** Gossip and other periodic messages are hidden by default, because they outnumber the rest. */
export function isShown({ label, family }: MessageGroup): boolean {
  return filter.isShownByLabel.get(label) ?? (family !== 'members' || filter.onlyPair.value !== undefined);
}

export function findHiddenCodes(playback: Playback): ReadonlySet<number> {
  return new Set(listMessageGroups(playback).flatMap((group) => (isShown(group) ? [] : group.codes)));
}
