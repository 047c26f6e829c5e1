import { type ShallowRef, shallowRef, watch } from 'vue';

/**
 * An asynchronous `computed`, with which components query the simulator. The ref is undefined while loading.
 * `load` runs again when a ref that it reads before its first `await` changes. Stale results are dropped.
 * If `load` rejects, the ref stays undefined and Vue reports the error, as for any watcher.
 */
export function useAsync<T>(load: () => Promise<T> | undefined): Readonly<ShallowRef<T | undefined>> {
  const result = shallowRef<T>();
  let latestPromise: Promise<T> | undefined;
  async function storeResult(promise: Promise<T> | undefined): Promise<void> {
    latestPromise = promise;
    result.value = undefined;
    const value = await promise;
    if (promise === latestPromise) result.value = value;
  }
  watch(load, storeResult, { immediate: true });
  return result;
}
