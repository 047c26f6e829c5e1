import { nextTick, onMounted, type Ref, ref, watch } from 'vue';
import type { Branch } from '../branches/branch.ts';
import { useWindowEvent } from '../controls/use-window-event.ts';
import type { Player } from '../player/player.ts';
import { TABS, type Tab } from '../player/tabs.ts';
import { formatFragment, parseChanges, parseFragment } from './fragment.ts';
import { formatViewState, parseViewState } from './view-state.ts';

/** Debounce delay for writing the playback time to the URL. */
const WRITE_DELAY_MS = 300;

/**
 * Two-way sync between the player and the fragment (hash) of its URL, which makes the URL a shareable link.
 * The fragment holds the current branch (the original run or a rerun with changes) and the `ViewState`.
 */
export class UrlSync {
  /** The error message for the most recent link, or '' if it opened. */
  readonly linkProblem = ref('');
  /** Whether the most recent link specifies a playback time. */
  linkHasTime = false;
  readonly #player: Player;
  readonly #tab: Ref<Tab>;
  readonly #fragmentByBranch = new WeakMap<Branch, Promise<string>>();
  /** Incremented on each navigation, so that the async result of an earlier one can be discarded. */
  #navigationId = 0;
  /** True while a link is being opened, to keep intermediate states out of the browser history. */
  #isOpeningLink = false;
  /** The fragment most recently written or opened. */
  #currentFragment = location.hash;

  constructor(player: Player, tab: Ref<Tab>) {
    this.#player = player;
    this.#tab = tab;
  }

  /**
   * Writes the state of the player to the URL.
   * @param historyMethod `pushState` adds a browser history entry
   */
  async write(historyMethod: 'pushState' | 'replaceState' = 'replaceState'): Promise<void> {
    const [navigationId, branch] = [this.#navigationId, this.#player.currentBranch.value];
    if (branch === undefined || this.#isOpeningLink) return;
    const runFragment = await this.#formatRun(branch);
    if (navigationId !== this.#navigationId || branch !== this.#player.currentBranch.value) return;
    const { time, selectedNode, selectedKey, visibleRange, isZoomed } = this.#player;
    const viewState = formatViewState({
      time: time.value,
      node: selectedNode.value,
      key: selectedKey.value,
      tab: this.#tab.value,
      visibleRange: isZoomed ? visibleRange.value : undefined,
    });
    // Without a run in front of it, the view state's leading `&` becomes the `#`.
    const fragment = runFragment === '' ? `#${viewState.slice(1)}` : runFragment + viewState;
    // If the hash differs, the user has navigated and the `hashchange` event is still pending.
    if (fragment === this.#currentFragment || location.hash !== this.#currentFragment) return;
    history[historyMethod](null, '', fragment);
    this.#currentFragment = location.hash;
  }

  /**
   * Opens the run in a URL fragment. On failure, sets `linkProblem` and keeps the current run.
   * @param openDefault called if the fragment does not specify a run, or if it fails while no run is open
   */
  async openLink(fragment: string, openDefault: () => Promise<void>): Promise<void> {
    this.#navigationId += 1;
    const navigationId = this.#navigationId;
    this.#currentFragment = location.hash;
    this.#isOpeningLink = true;
    this.linkProblem.value = '';
    await this.#open(fragment, navigationId, openDefault);
    // Let the watchers of the player fire while `#isOpeningLink` still keeps them out of the history.
    await nextTick();
    if (navigationId !== this.#navigationId) return;
    this.#isOpeningLink = false;
    await this.write();
  }

  async #open(fragment: string, navigationId: number, openDefault: () => Promise<void>): Promise<void> {
    const isLatest = (): boolean => navigationId === this.#navigationId;
    try {
      const linkedRun = await parseFragment(fragment);
      const linkHasTime = parseViewState(fragment).time !== undefined;
      this.linkHasTime = linkHasTime;
      if (linkedRun === undefined) {
        await openDefault();
        if (linkHasTime && isLatest()) this.#applyViewState(fragment);
        return;
      }
      const { changes, digest, ...testcase } = linkedRun;
      const request = { ...testcase, changes: parseChanges(changes) };
      if ((await this.#switchToExistingBranch(fragment)) || (await this.#player.open(request, digest))) {
        if (isLatest()) this.#applyViewState(fragment);
        return;
      }
      if (isLatest()) this.linkProblem.value = this.#player.errorMessage.value;
      // The link to an own node must stay, so that a reload shows the fixed node and not the built-in one.
      if (request.protocol !== undefined) return;
    } catch (error) {
      if (isLatest()) this.linkProblem.value = error instanceof Error ? error.message : String(error);
    }
    // The link did not open. Show the default run rather than an empty page.
    if (isLatest() && this.#player.currentBranch.value === undefined) await openDefault();
  }

  /** Switches to the linked run if it is already open as a branch, and returns whether it was. */
  async #switchToExistingBranch(fragment: string): Promise<boolean> {
    const { branches, currentBranch, originalBranch } = this.#player;
    for (const branch of branches.value) {
      if (!fragment.startsWith(await this.#formatRun(branch))) continue;
      if (branch === originalBranch) this.#player.showOriginal();
      else if (branch !== currentBranch.value) this.#player.switchTo(branch);
      return true;
    }
    return false;
  }

  #applyViewState(fragment: string): void {
    const player = this.#player;
    const { time, node, key, tab, visibleRange } = parseViewState(fragment);
    this.#tab.value = TABS.find((name) => name === tab) ?? 'story';
    player.selectedNode.value = node;
    if (key !== undefined) player.selectedKey.value = key;
    if (time === undefined) return;
    player.pauseAt(time);
    player.setVisibleRange(visibleRange ?? player.fullRange);
  }

  /** Returns the part of the fragment that encodes a branch's run. Cached, since it involves compression. */
  #formatRun(branch: Branch): Promise<string> {
    const cached = this.#fragmentByBranch.get(branch);
    if (cached !== undefined) return cached;
    const { file = '', text = '', protocol } = this.#player.request.value ?? {};
    // A report page embeds a single fixed run, so its URL does not need to encode the run.
    if (!this.#player.runSource.canFork) return Promise.resolve('');
    const { seed, digest } = branch.playback.outcome;
    const changes = branch.changes.length === 0 ? '' : JSON.stringify(branch.changes);
    // Each edit of an own node changes the digest.
    const fragment = formatFragment({
      file,
      text,
      protocol,
      seed,
      changes,
      digest: protocol ? undefined : digest,
    });
    this.#fragmentByBranch.set(branch, fragment);
    return fragment;
  }
}

/**
 * Keeps the URL and the player in sync.
 * @param openDefault called if the URL does not specify a run
 */
export function useUrlSync(player: Player, tab: Ref<Tab>, openDefault: () => Promise<void>): UrlSync {
  const urlSync = new UrlSync(player, tab);
  let writeTimer = 0;
  // Another run, tab or node adds a history entry, so that the back button undoes it. The first run adds
  // none.
  watch([player.currentBranch, tab, player.selectedNode], ([branch], [previousBranch]) => {
    if (previousBranch !== undefined && branch !== undefined) void urlSync.write('pushState');
  });
  // Frequent changes only replace the current entry, and only once playback has stopped.
  watch([player.time, player.visibleRange, player.selectedKey, player.isPlaying], () => {
    clearTimeout(writeTimer);
    if (!player.isPlaying.value) writeTimer = window.setTimeout(() => void urlSync.write(), WRITE_DELAY_MS);
  });
  useWindowEvent('hashchange', ({ newURL }) => void urlSync.openLink(new URL(newURL).hash, openDefault));
  onMounted(() => void urlSync.openLink(location.hash, openDefault));
  return urlSync;
}
