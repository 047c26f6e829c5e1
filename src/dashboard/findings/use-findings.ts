import type { ComputedRef, ShallowRef } from 'vue';
import { computed, shallowRef, watch } from 'vue';
import type { Story } from '../../explore/explain/story.ts';
import type { RunFindings } from '../../explore/recorded/finding.ts';
import { listFaultIntervals } from '../band/fault-intervals.ts';
import type { Player } from '../player/player.ts';

type ShownFinding = RunFindings['findings'][number];

/** The failures (findings) of the current run, and the one selected for explanation. */
export interface Findings {
  /** Undefined while loading. */
  readonly all: ShallowRef<RunFindings | undefined>;
  readonly selected: ShallowRef<ShownFinding | undefined>;
  /** The step-by-step explanation of the selected failure; undefined while loading. */
  readonly story: ShallowRef<Story | undefined>;
  /** The failures sorted by time. */
  readonly inOrder: ComputedRef<readonly ShownFinding[]>;
  /** Selects a failure and seeks to it. */
  select(finding: ShownFinding): void;
  /** Selects the next (1) or previous (-1) failure relative to the playback time. */
  step(direction: 1 | -1): void;
}

/**
 * Loads the failures whenever the player switches runs, and selects the first. It also seeks to that failure,
 * or to the first fault if nothing failed, unless the link or the user has already set the time.
 * @param linkHasTime returns whether the opened link specifies a playback time
 */
export function useFindings(player: Player, linkHasTime: () => boolean): Findings {
  const all = shallowRef<RunFindings>();
  const selected = shallowRef<ShownFinding>();
  const story = shallowRef<Story>();
  // A finding's `moment` is the number of events up to and including the failure.
  const inOrder = computed(() => [...(all.value?.findings ?? [])].sort((a, b) => a.moment - b.moment));

  watch(player.currentBranch, async (branch) => {
    all.value = undefined;
    selected.value = undefined;
    story.value = undefined;
    if (branch === undefined) return;
    const findings = await player.runSource.call('findings', branch.run);
    if (player.currentBranch.value !== branch) return;
    all.value = findings;
    const [firstFinding] = findings.findings;
    // The user may have moved the playhead while the failures were loading.
    const hasMovedTime = player.time.value > 0 || player.isPlaying.value;
    const keepsTime = linkHasTime() || hasMovedTime;
    if (firstFinding === undefined) {
      const [fault] = listFaultIntervals(branch.playback);
      if (!keepsTime && fault !== undefined) player.goTo(fault.from + 1);
    } else if (keepsTime) loadStory(firstFinding);
    else select(firstFinding);
  });

  /** Selects a failure and loads its explanation, without seeking. */
  function loadStory(finding: ShownFinding): void {
    selected.value = finding;
    const [branch, index] = [player.currentBranch.value, all.value?.findings.indexOf(finding) ?? -1];
    if (branch === undefined || index < 0) return;
    story.value = undefined;
    void player.runSource.call('story', branch.run, index).then((loadedStory) => {
      if (player.currentBranch.value === branch && selected.value === finding) story.value = loadedStory;
    });
  }

  function select(finding: ShownFinding): void {
    loadStory(finding);
    player.isPlaying.value = false;
    if (finding.key !== undefined) player.selectedKey.value = finding.key;
    player.goToEvent(finding.moment);
  }

  function step(direction: 1 | -1): void {
    const eventCount = player.eventCount.value;
    const next =
      direction === 1
        ? inOrder.value.find(({ moment }) => moment > eventCount)
        : inOrder.value.findLast(({ moment }) => moment < eventCount);
    // Wrap around at either end.
    const target = next ?? (direction === 1 ? inOrder.value[0] : inOrder.value.at(-1));
    if (target !== undefined) select(target);
  }

  return { all, selected, story, inOrder, select, step };
}
