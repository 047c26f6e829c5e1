/** Growing collections that all checkers use: typed arrays, and lists in maps. */

/** Copies a column into a longer one; by default twice as long. */
export function growInts(from: Int32Array<ArrayBuffer>, length = from.length * 2): Int32Array<ArrayBuffer> {
  const grown = new Int32Array(length);
  grown.set(from);
  return grown;
}

export function growBytes(from: Uint8Array<ArrayBuffer>, length = from.length * 2): Uint8Array<ArrayBuffer> {
  const grown = new Uint8Array(length);
  grown.set(from);
  return grown;
}

export function growFloats(
  from: Float64Array<ArrayBuffer>,
  length = from.length * 2,
): Float64Array<ArrayBuffer> {
  const grown = new Float64Array(length);
  grown.set(from);
  return grown;
}

/** Appends an item to the list of its key, which is created with its first item. */
export function addToList<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
