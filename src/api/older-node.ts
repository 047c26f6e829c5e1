/**
 * The entry of `older-node.cjs`, which is the library where Node is too old for the rest. A program under test runs on
 * whatever Node its command names, and its assertions must work there.
 */
export { always, eventually, settles, sometimes } from './assertions.ts';
export { refuse as race, refuse as run, refuse as simulate, refuse as sweep };

async function refuse(): Promise<never> {
  throw new Error(`Orrery needs Node 26 or newer; this is ${process.versions.node}`);
}
