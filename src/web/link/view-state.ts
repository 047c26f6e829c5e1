/** The part of a link that says how its run is viewed. */

import type { Player } from '../player/player.ts';
import { TABS } from '../player/tabs.ts';

/** A change of these fields is a step that the back button undoes. */
export function formatPage({ tab, selectedNode, lesson }: Player): string {
  const fields = new URLSearchParams();
  if (selectedNode.value !== undefined) fields.set('node', `${selectedNode.value}`);
  fields.set('tab', tab.value);
  if (lesson.value !== undefined) {
    fields.set('lesson', `${lesson.value.index}`);
    fields.set('step', `${lesson.value.step}`);
  }
  return `${fields}`;
}

export function formatView(player: Player): string {
  const { currentBranch, selectedFinding, selectedKey, visibleRange } = player;
  const fields = new URLSearchParams(`at=${formatTime(player.time.value)}&${formatPage(player)}`);
  fields.set('key', selectedKey.value ?? '');
  if (selectedFinding.value !== undefined)
    fields.set('finding', `${currentBranch.value?.findings.indexOf(selectedFinding.value)}`);
  if (player.isZoomed) {
    fields.set('from', formatTime(visibleRange.value.from));
    fields.set('to', formatTime(visibleRange.value.to));
  }
  return `${fields}`;
}

/** Three decimals keep links short. Rounding down could undo the event that has just happened. */
function formatTime(time: number): string {
  return `${Math.abs(Math.ceil(time * 1000 - 1e-6)) / 1000}`;
}

/** Applies a link's view to a run that has just been opened. Missing and invalid fields keep their defaults. */
export function applyView(player: Player, fragment: string): void {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  const [time, node, finding, index, step, from, to] = [
    'at',
    'node',
    'finding',
    'lesson',
    'step',
    'from',
    'to',
  ]
    .map((name) => fields.get(name) ?? '')
    .map((text) => (/^\d{1,9}(\.\d{1,6})?$/.test(text) ? Number(text) : undefined));
  player.tab.value = TABS.find((name) => name === fields.get('tab')) ?? 'story';
  player.selectedNode.value = node;
  if (index !== undefined && step !== undefined) player.lesson.value = { index, step };
  if (finding !== undefined) player.selectFinding(player.currentBranch.value?.findings[finding]);
  if (fields.has('key')) player.selectedKey.value = fields.get('key') || undefined;
  if (time === undefined) return;
  player.pauseAt(time);
  player.setVisibleRange(
    from !== undefined && to !== undefined && from < to ? { from, to } : player.fullRange,
  );
}
