import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { locateTestcase } from '../../../src/runner/open/examples.ts';
import { runTestcase } from '../../../src/runner/open/run-testcase.ts';
import type { Variation } from '../../../src/runner/run/variation.ts';
import { temporaryFolder, testcases } from '../../cli/application.ts';
import { loadTestcase } from '../../runner/open/loader.ts';
import { IS_SOAK } from '../../soak.ts';

export const REFERENCE = join(testcases, 'reference-node/reference-node.ts');

export const STORE = ['create.conf', 'delete.conf', 'read.conf', 'update.conf'];
export const CLASSIC = [...STORE, 'singlefailure.conf', 'multifailure.conf', 'msgdropsinglefailure.conf'];
export const HARDER = readdirSync(join(testcases, 'own-node'))
  .filter((name) => name.endsWith('.yaml'))
  .sort();

export type Edit = readonly [before: string, after: string];

/** FNV-1a, with a last multiplication that spreads short texts. */
export const OTHER_HASH: readonly Edit[] = [
  ['this.node.hashNode(member, token)', "hash(member + '.0.0.0:' + token)"],
  ['this.node.hashKey(key)', 'hash(key)'],
  [
    'function compare(',
    `function hash(text) {
      let sum = 2166136261;
      for (const letter of text) sum = Math.imul(sum ^ letter.charCodeAt(0), 16777619);
      return Math.imul(sum, 2654435761) >>> 0;
    }
    function compare(`,
  ],
];
export const KEEPS_SURPLUS: Edit = ['this.replica.entries.delete(key);', ';'];
export const IGNORES_UPDATES: Edit = [
  "success && kind !== 'read'",
  "success && kind !== 'read' && kind !== 'update'",
];
export const RESTARTS_HEARTBEAT: Edit = ['heartbeat: now,', 'heartbeat: now - (this.start ??= now),'];
export const FORGETS_REMOVED: Edit = ['row.isAlive = false;', 'this.table.delete(member);'];
export const PRINTS_RECORDS: Edit = [
  'this.node.served(',
  "console.log('server: delete success at time ' + this.node.now() + ', transID=1, key=k'); this.node.served(",
];

export function editReference(edits: readonly Edit[]): string {
  return edits.reduce(
    (text, [before, after]) => {
      if (!text.includes(before)) throw new Error(`the reference node lacks ${before}`);
      return text.replace(before, after);
    },
    readFileSync(REFERENCE, 'utf8'),
  );
}

export function writeNode(t: ExecutionContext, source: string | readonly Edit[]): string {
  const file = join(temporaryFolder(t), 'node.ts');
  writeFileSync(file, typeof source === 'string' ? source : editReference(source));
  return file;
}

/** Loads a file or an example, and returns a function that runs one seed. */
export function open(name: string, flags: Variation) {
  const testcase = loadTestcase(locateTestcase(name), flags);
  return (seed = 1) => {
    const result = runTestcase({ testcase, scenario: testcase.build(seed), folder: undefined });
    const failures = [
      ...result.rows.flatMap(({ witness }) => witness ?? []),
      ...(result.facts?.violations ?? []),
    ];
    return { ...result, failures, kinds: failures.map(({ kind }) => kind) };
  };
}

export const [JOIN = '', NEWEST = '', STALE = '', MOVE = '', DELETED = '', CONCURRENT = '', RANDOM = ''] =
  HARDER;
export const listSeeds = (count: number) =>
  Array.from({ length: IS_SOAK ? count : 1 }, (_, index) => index + 1);

const SET = 'this.entries.set(key, entry);';
export const ERASES: Edit = [SET, `if (entry.value === null) this.entries.delete(key); else ${SET}`];
export const NO_REPAIR: Edit = ['stabilizer.tick();', ''];
export const NO_REMOVAL: Edit = ['removeAfterTicks: 16', 'removeAfterTicks: 999'];
