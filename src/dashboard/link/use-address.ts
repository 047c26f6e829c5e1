import type { Ref } from 'vue';
import { nextTick, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import type { Branch } from '../branches/branch.ts';
import type { Tab } from '../panels/tabs.ts';
import { TABS } from '../panels/tabs.ts';
import type { Player } from '../player/player.ts';
import { formatFragment, parseChanges, parseFragment } from './fragment.ts';
import { formatPlace, parsePlace } from './place.ts';

/** The time must not have changed for this long before it is written to the address. */
const WRITE_DELAY_MS = 300;

/** Keeps the shown run, moment, stretch of time, node, key and tab in the address of the page, and follows changes of the address. */
export class Address {
  /** Why the latest link could not be followed; '' if it could. */
  readonly linkProblem = ref('');
  /** Whether the latest link determines the shown moment. */
  isPlaced = false;
  readonly #player: Player;
  readonly #tab: Ref<Tab>;
  readonly #runs = new WeakMap<Branch, Promise<string>>();
  /** The number of followed links, to ignore the result of a link when a later one has been followed. */
  #linkNumber = 0;
  /** Whether a link is being followed. Its intermediate states do not belong in the browser history. */
  #isFollowing = false;
  /** The latest fragment that was written or followed. */
  #current = location.hash;

  constructor(player: Player, tab: Ref<Tab>) {
    this.#player = player;
    this.#tab = tab;
  }

  /** Writes what is shown to the address. @param how `pushState` adds an entry to the browser history */
  async write(how: 'pushState' | 'replaceState' = 'replaceState'): Promise<void> {
    const [linkNumber, branch] = [this.#linkNumber, this.#player.shown.value];
    if (branch === undefined || this.#isFollowing) return;
    const run = await this.#formatRun(branch);
    if (linkNumber !== this.#linkNumber || branch !== this.#player.shown.value) return;
    const [time, node, key] = [this.#player.time.value, this.#player.chosen.value, this.#player.key.value];
    const view = this.#player.isZoomed ? this.#player.view.value : undefined;
    const place = formatPlace({ time, node, key, tab: this.#tab.value, view });
    const link = run === '' ? `#${place.slice(1)}` : run + place;
    // The user went back, and the event for it has not arrived yet.
    if (link === this.#current || location.hash !== this.#current) return;
    history[how](null, '', link);
    this.#current = location.hash;
  }

  /**
   * Shows what the address names. If that is impossible, it says why and leaves the page as it was.
   * @param openDefault opens a run if the address names none
   */
  async follow(fragment: string, openDefault: () => Promise<void>): Promise<void> {
    this.#linkNumber += 1;
    const linkNumber = this.#linkNumber;
    this.#current = location.hash;
    this.#isFollowing = true;
    this.linkProblem.value = '';
    await this.#open(fragment, linkNumber, openDefault);
    await nextTick();
    if (linkNumber !== this.#linkNumber) return;
    this.#isFollowing = false;
    await this.write();
  }

  async #open(fragment: string, linkNumber: number, openDefault: () => Promise<void>): Promise<void> {
    try {
      const linked = await parseFragment(fragment);
      if (linked === undefined) {
        const isPlaced = parsePlace(fragment).time !== undefined;
        this.isPlaced = isPlaced;
        await openDefault();
        if (isPlaced && linkNumber === this.#linkNumber) this.#showPlace(fragment);
        return;
      }
      const { file, text, seed, changes, digest } = linked;
      this.isPlaced = parsePlace(fragment).time !== undefined;
      const { mistake } = this.#player;
      const request = { file, text, seed, changes: parseChanges(changes) };
      if ((await this.#showOpenBranch(fragment)) || (await this.#player.open(request, digest))) {
        if (linkNumber === this.#linkNumber) this.#showPlace(fragment);
        return;
      }
      if (linkNumber === this.#linkNumber) this.linkProblem.value = mistake.value;
    } catch (error) {
      if (linkNumber === this.#linkNumber)
        this.linkProblem.value = error instanceof Error ? error.message : String(error);
    }
    if (linkNumber === this.#linkNumber && this.#player.shown.value === undefined) await openDefault();
  }

  /** Shows the run of a link if it is one of the open branches. @returns whether it is */
  async #showOpenBranch(fragment: string): Promise<boolean> {
    const { branches, shown } = this.#player;
    for (const branch of branches.value) {
      if (!fragment.startsWith(await this.#formatRun(branch))) continue;
      if (branch === branches.value[0]) this.#player.showOriginal();
      else if (branch !== shown.value) this.#player.show(branch);
      return true;
    }
    return false;
  }

  #showPlace(fragment: string): void {
    const player = this.#player;
    const { time, node, key, tab, view } = parsePlace(fragment);
    this.#tab.value = TABS.find((name) => name === tab) ?? 'story';
    player.chosen.value = node;
    if (key !== undefined) player.key.value = key;
    if (time === undefined) return;
    player.isPlaying.value = false;
    player.goTo(time);
    player.see(view ?? player.whole);
  }

  #formatRun(branch: Branch): Promise<string> {
    const cached = this.#runs.get(branch);
    if (cached !== undefined) return cached;
    const { file = '', text = '' } = this.#player.request.value ?? {};
    // A page that holds one run, and cannot change it, is itself the link to it.
    if (this.#player.runs.commandFor !== undefined) return Promise.resolve('');
    const { seed, digest } = branch.film.outcome;
    const changes = branch.changes.length === 0 ? '' : JSON.stringify(branch.changes);
    const link = formatFragment({ file, text, seed, changes, digest });
    this.#runs.set(branch, link);
    return link;
  }
}

/** Connects the address to the player. @param openDefault opens a run if the address names none */
export function useAddress(player: Player, tab: Ref<Tab>, openDefault: () => Promise<void>): Address {
  const address = new Address(player, tab);
  let writeTimer = 0;
  watch([player.shown, tab, player.chosen], ([branch], [before]) => {
    if (before !== undefined && branch !== undefined) void address.write('pushState');
  });
  watch([player.time, player.view, player.key, player.isPlaying], () => {
    clearTimeout(writeTimer);
    if (!player.isPlaying.value) writeTimer = window.setTimeout(() => void address.write(), WRITE_DELAY_MS);
  });
  const followHash = ({ newURL }: HashChangeEvent) => void address.follow(new URL(newURL).hash, openDefault);
  onMounted(() => {
    window.addEventListener('hashchange', followHash);
    void address.follow(location.hash, openDefault);
  });
  onBeforeUnmount(() => window.removeEventListener('hashchange', followHash));
  return address;
}
