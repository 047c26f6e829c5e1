import { findSimilarName } from '../../lib/similar-name.ts';
import type { Handlers } from '../../scenario/protocol.ts';

const HANDLERS: readonly string[] = [
  'received',
  'elapsed',
  'requested',
  'state',
] satisfies (keyof Handlers)[];

/**
 * Finds a method of a protocol that was probably meant to be the missing handler. Only one letter may differ, since a
 * method such as `request` may have another purpose than the handler `requested`.
 */
export function findMisspelt(handlers: object, missing: keyof Handlers): string | undefined {
  return findSimilarName(
    missing,
    listMethods(handlers).filter((name) => !HANDLERS.includes(name)),
    1,
  );
}

/** Names of all methods, with those that classes inherit. */
function listMethods(handlers: object): readonly string[] {
  const prototype: unknown = Object.getPrototypeOf(handlers);
  // The end of the prototype chain: the methods of `Object.prototype` are not handlers.
  if (typeof prototype !== 'object' || prototype === null) return [];
  const ownProperties = Object.entries(Object.getOwnPropertyDescriptors(handlers));
  return [
    ...ownProperties.flatMap(([name, { value }]) => (typeof value === 'function' ? [name] : [])),
    ...listMethods(prototype),
  ];
}
