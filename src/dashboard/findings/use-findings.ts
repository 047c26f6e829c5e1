import type { ComputedRef, ShallowRef } from 'vue';
import { computed, shallowRef, watch } from 'vue';
import type { Story } from '../../explore/explain/story.ts';
import type { RunFindings } from '../../explore/recorded/finding.ts';
import { faultStretches } from '../band/fault-stretches.ts';
import type { Player } from '../player/player.ts';

type ShownFinding = RunFindings['findings'][number];

/** The failures of the current run, and the one that the page explains. */
export interface Findings {
  readonly all: ShallowRef<RunFindings | undefined>;
  readonly chosen: ShallowRef<ShownFinding | undefined>;
  readonly story: ShallowRef<Story | undefined>;
  /** The failures in the order of time. */
  readonly inOrder: ComputedRef<readonly ShownFinding[]>;
  /** Explains a failure, and shows its moment. */
  choose(finding: ShownFinding): void;
  /** Chooses the next failure in time, or the previous one. */
  step(by: 1 | -1): void;
}

/**
 * @param linkHasTime whether the link specifies a playback time; if not, the player seeks to the first failure or
 * fault
 */
export function useFindings(player: Player, linkHasTime: () => boolean): Findings {
  const all = shallowRef<RunFindings>();
  const chosen = shallowRef<ShownFinding>();
  const story = shallowRef<Story>();
  const inOrder = computed(() => [...(all.value?.findings ?? [])].sort((a, b) => a.moment - b.moment));

  watch(player.shown, async (branch) => {
    all.value = undefined;
    chosen.value = undefined;
    story.value = undefined;
    if (branch === undefined) return;
    const findings = await player.runSource.ask('findings', branch.run);
    if (player.shown.value !== branch) return;
    all.value = findings;
    const [first] = findings.findings;
    // The user may have chosen a moment while the failures were being found.
    const hasMovedTime = player.time.value > 0 || player.isPlaying.value;
    const isMoved = linkHasTime() || hasMovedTime;
    if (first === undefined) {
      const [fault] = faultStretches(branch.playback);
      if (!isMoved && fault !== undefined) player.goTo(fault.from + 1);
    } else if (isMoved) select(first);
    else choose(first);
  });

  function select(finding: ShownFinding): void {
    chosen.value = finding;
    const [branch, index] = [player.shown.value, all.value?.findings.indexOf(finding) ?? -1];
    if (branch === undefined || index < 0) return;
    story.value = undefined;
    void player.runSource.ask('story', branch.run, index).then((found) => {
      if (player.shown.value === branch && chosen.value === finding) story.value = found;
    });
  }

  function choose(finding: ShownFinding): void {
    select(finding);
    player.isPlaying.value = false;
    if (finding.key !== undefined) player.key.value = finding.key;
    player.goToEvent(finding.moment);
  }

  function step(by: 1 | -1): void {
    const currentEvent = player.at.value;
    const next =
      by === 1
        ? inOrder.value.find(({ moment }) => moment > currentEvent)
        : inOrder.value.findLast(({ moment }) => moment < currentEvent);
    // Wrap around after the last failure.
    const target = next ?? (by === 1 ? inOrder.value[0] : inOrder.value.at(-1));
    if (target !== undefined) choose(target);
  }

  return { all, chosen, story, inOrder, choose, step };
}
