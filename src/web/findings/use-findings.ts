import { type ComputedRef, computed, type ShallowRef, shallowRef, watch } from 'vue';
import type { Story } from '../../runner/explain/story.ts';
import type { RunFindings } from '../../runner/report/recording/finding.ts';
import type { Player } from '../player/player.ts';
import { viewAround } from '../player/time-range.ts';
import { listFaultIntervals } from '../world/fault-intervals.ts';
import type { ShownFinding } from './finding-events.ts';

/** The findings of the current run, its failed operations and violated checks, of which one is selected. */
export interface Findings {
  /** Undefined while loading. */
  readonly summary: ShallowRef<RunFindings | undefined>;
  readonly selected: ShallowRef<ShownFinding | undefined>;
  /** The step-by-step explanation of the selected finding; undefined while loading. */
  readonly story: ShallowRef<Story | undefined>;
  /** The findings sorted by time. */
  readonly inOrder: ComputedRef<readonly ShownFinding[]>;
  /** Selects a finding and seeks to it. */
  select(finding: ShownFinding): void;
  /** Selects the next (1) or previous (-1) finding relative to the playback time. */
  step(direction: 1 | -1): void;
}

/**
 * Loads the findings whenever the player switches to another run (branch), and selects the first. It also
 * seeks to it, or to the first fault if nothing failed, unless the link or the user has already set the time.
 * @param linkHasTime returns whether the opened link specifies a playback time
 */
export function useFindings(player: Player, linkHasTime: () => boolean): Findings {
  const summary = shallowRef<RunFindings>();
  const selected = shallowRef<ShownFinding>();
  const story = shallowRef<Story>();
  // A finding's `moment` is the number of events up to and including the failure.
  const inOrder = computed(() => [...(summary.value?.findings ?? [])].sort((a, b) => a.moment - b.moment));

  watch(player.currentBranch, async (branch) => {
    summary.value = undefined;
    selected.value = undefined;
    story.value = undefined;
    if (branch === undefined) return;
    const loadedSummary = await player.runSource.call('getFindings', branch.runId);
    // While the findings were loading, the user may have switched runs or moved the playhead.
    if (player.currentBranch.value !== branch) return;
    summary.value = loadedSummary;
    const [firstFinding] = loadedSummary.findings;
    const hasMovedTime = player.time.value > 0 || player.isPlaying.value;
    const keepsTime = linkHasTime() || hasMovedTime;
    if (firstFinding === undefined) {
      const [fault] = listFaultIntervals(branch.playback);
      // Seek to the end of the fault's tick, when it has taken effect.
      if (!keepsTime && fault !== undefined) player.goTo(fault.from + 1);
    } else if (keepsTime) selectWithoutSeeking(firstFinding);
    else select(firstFinding);
  });

  watch(selected, (finding) => {
    player.markedNodes.value = finding?.markedNodes ?? [];
  });

  function selectWithoutSeeking(finding: ShownFinding): void {
    selected.value = finding;
    const [branch, index] = [player.currentBranch.value, summary.value?.findings.indexOf(finding) ?? -1];
    if (branch === undefined || index < 0) return;
    // The player opens with the first key, which has nothing to do with a failure of membership.
    if (finding.markedNodes && player.selectedKey.value === branch.playback.keys[0])
      player.selectedKey.value = undefined;
    story.value = undefined;
    void player.runSource.call('explainFinding', branch.runId, index).then((loadedStory) => {
      if (player.currentBranch.value === branch && selected.value === finding) story.value = loadedStory;
    });
  }

  function select(finding: ShownFinding): void {
    selectWithoutSeeking(finding);
    player.isPlaying.value = false;
    if (finding.key !== undefined || finding.markedNodes) player.selectedKey.value = finding.key;
    if (player.currentBranch.value?.playback.runsOwnNode)
      player.setVisibleRange(viewAround(finding.from, finding.to + 1, player.fullRange));
    player.goToEventCount(finding.moment);
  }

  function step(direction: 1 | -1): void {
    const playedCount = player.playedEventCount.value;
    const next =
      direction === 1
        ? inOrder.value.find(({ moment }) => moment > playedCount)
        : inOrder.value.findLast(({ moment }) => moment < playedCount);
    // Wrap around at either end.
    const target = next ?? (direction === 1 ? inOrder.value[0] : inOrder.value.at(-1));
    if (target !== undefined) select(target);
  }

  return { summary, selected, story, inOrder, select, step };
}
