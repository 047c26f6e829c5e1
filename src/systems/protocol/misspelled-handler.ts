import { findSimilarName } from '../../base/lib/similar-name.ts';
import type { Handlers } from '../../scenario/protocol.ts';

const HANDLER_NAMES: readonly string[] = [
  'received',
  'elapsed',
  'requested',
  'state',
] satisfies (keyof Handlers)[];

/** Kept low, since a method such as `request` may well be unrelated to the handler `requested`. */
const MAX_EDIT_DISTANCE = 1;

/** Returns the method of a custom protocol that looks like a misspelling of a missing handler, if any. */
export function findMisspelledHandler(handlers: object, missing: keyof Handlers): string | undefined {
  const otherMethods = listMethods(handlers).filter((name) => !HANDLER_NAMES.includes(name));
  return findSimilarName(missing, otherMethods, MAX_EDIT_DISTANCE);
}

/** Returns the names of all own and inherited methods. */
function listMethods(handlers: object): readonly string[] {
  const prototype: unknown = Object.getPrototypeOf(handlers);
  // Skip the object that ends the prototype chain: `Object.prototype`, whose methods are not handlers.
  if (typeof prototype !== 'object' || prototype === null) return [];
  const ownProperties = Object.entries(Object.getOwnPropertyDescriptors(handlers));
  return [
    ...ownProperties.flatMap(([name, { value }]) => (typeof value === 'function' ? [name] : [])),
    ...listMethods(prototype),
  ];
}
