/** Each has a folder in `src` and one in `test`, which can be deleted together. */
export const PRODUCTS = ['cluster', 'course', 'tester'];

/** @param path from the top of the repository */
export function findProduct(path: string): string | undefined {
  return PRODUCTS.find((name) => ['src', 'test'].some((top) => `${path}/`.startsWith(`${top}/${name}/`)));
}

export function isOfDeletedProduct(path: string, exists: (path: string) => boolean): boolean {
  const product = findProduct(path);
  return product !== undefined && !exists(`src/${product}`);
}
