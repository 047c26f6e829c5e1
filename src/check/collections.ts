/** Helpers for the growable typed arrays and multimaps that the checkers use. */

/** Returns a longer, zero-padded copy of `array`. By default the length doubles. */
export function growInts(array: Int32Array<ArrayBuffer>, length = array.length * 2): Int32Array<ArrayBuffer> {
  const grown = new Int32Array(length);
  grown.set(array);
  return grown;
}

export function growBytes(
  array: Uint8Array<ArrayBuffer>,
  length = array.length * 2,
): Uint8Array<ArrayBuffer> {
  const grown = new Uint8Array(length);
  grown.set(array);
  return grown;
}

export function growFloats(
  array: Float64Array<ArrayBuffer>,
  length = array.length * 2,
): Float64Array<ArrayBuffer> {
  const grown = new Float64Array(length);
  grown.set(array);
  return grown;
}

/** Appends `item` to the list for `key`, creating the list if needed. */
export function addToList<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
