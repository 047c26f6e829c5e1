import { computed, onBeforeUnmount, onMounted, watch } from 'vue';
import { listForks } from '../branches/branch.ts';
import { useWindowEvent } from '../controls/use-window-event.ts';
import type { Player } from '../player/player.ts';
import { formatFragment, type LinkedRun, parseFragment } from './fragment.ts';
import { applyView, formatPage, formatView } from './view-state.ts';

/** Safari allows 100 changes of the URL in 30 seconds. */
const WRITE_INTERVAL_MS = 320;

/**
 * Keeps the fragment of the URL and the player equal, so that Back, Forward, a reload and a shared link all
 * show the same.
 * @param openDefault opens a run for a URL that names none
 * @returns a function that gives the URL of this very moment
 */
export function useUrlSync(player: Player, openDefault: () => Promise<unknown>): () => Promise<string> {
  /** The fragment that was last written or opened. */
  let knownFragment = location.hash;
  /** The run and page of the current history entry; undefined until the entry is written. */
  let entry: string | undefined;
  /** The link that is being opened. */
  let opening: symbol | undefined;
  let timer: number | undefined;

  const runFragment = computed(async () => {
    const [request, branch] = [player.request.value, player.currentBranch.value];
    // A report page holds a single run, which its URL need not name.
    if (request === undefined || branch === undefined || !player.runSource.canFork) return '#';
    // Each edit of an own node changes the digest.
    const digest = request.protocol ? undefined : branch.playback.outcome.digest;
    const forks = listForks(player.branches.value);
    return `${await formatFragment({ ...request, changes: branch.changes, forks, digest })}&`;
  });

  async function write(): Promise<void> {
    const pending = runFragment.value;
    const run = await pending;
    if (opening || pending !== runFragment.value || player.currentBranch.value === undefined) return;
    // If the fragment differs, the user has navigated, and `hashchange` is still to come.
    if (location.hash !== knownFragment) return;
    const [previous, fragment] = [entry, run + formatView(player)];
    entry = run + formatPage(player);
    if (fragment === knownFragment) return;
    history[previous === undefined || previous === entry ? 'replaceState' : 'pushState'](null, '', fragment);
    knownFragment = location.hash;
  }

  async function openLink(): Promise<void> {
    const [fragment, token] = [location.hash, Symbol()];
    [knownFragment, entry, opening] = [fragment, undefined, token];
    const link = await parseFragment(fragment).catch((error: Error) => error);
    if (opening !== token) return;
    if (link instanceof Error) player.error.value = link;
    else if ((await (link ? player.open(link, link.forks) : openDefault())) && opening === token) {
      player.expectedDigest.value = link?.digest;
      applyView(player, fragment);
    }
    if (opening === token && player.currentBranch.value === undefined) await openInstead(link);
    if (opening !== token) return;
    opening = undefined;
    await write();
  }

  /** Shows some run below the error of a link, rather than an empty page. */
  async function openInstead(link: LinkedRun | Error | undefined): Promise<void> {
    const error = player.error.value;
    const run = link instanceof Error ? undefined : link;
    // The link to an own node must stay, so that a reload shows the fixed node and not the built-in one.
    if (link === undefined || run?.protocol !== undefined) return;
    if (!(run?.changes.length && (await player.open({ ...run, changes: [] })))) await openDefault();
    player.error.value = error;
  }

  watch([runFragment, () => formatPage(player)], write);
  watch(
    () => formatView(player),
    () => {
      timer ??= window.setTimeout(() => {
        timer = undefined;
        void write();
      }, WRITE_INTERVAL_MS);
    },
  );
  useWindowEvent('hashchange', openLink);
  onMounted(openLink);
  onBeforeUnmount(() => clearTimeout(timer));
  return () => write().then(() => location.href);
}
