import { setFlagsFromString } from 'node:v8';

/**
 * Where most objects of a literal have survived a collection, V8 allocates all later ones in the old generation. One
 * such object then keeps its whole request alive until the next full collection. This prevents that until `served` ends.
 */
export function withoutPretenuring(served: Promise<void>): Promise<void> {
  setFlagsFromString('--no-allocation-site-pretenuring');
  // The code cache is written only under the flags of the start.
  return served.finally(() => setFlagsFromString('--allocation-site-pretenuring'));
}
