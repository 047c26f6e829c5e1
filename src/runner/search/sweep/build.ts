/** Fingerprints this build of the program, so that a sweep never mixes results from different builds. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_ROOT, version } from '../../../base/os/home.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { readScenarioFile } from '../../open/parse/scenario-file.ts';
import { runsCommands } from '../../run/scenario-kind.ts';
import { runSeed } from './run-seed.ts';

/** Everything that could make a run's result differ between machines. Workers join only matching sweeps. */
export interface Build {
  readonly version: string;
  /** A hash of the program's bundle. */
  readonly program: string;
  /** The digest of a fixed probe run, which should be the same everywhere. */
  readonly digest: string;
  /** The version of Node.js. Only used in messages: it may differ as long as the digests match. */
  readonly node: string;
  /** As in `process.arch`. A sweep or search has one only if it runs real programs, whose runs depend on it. */
  readonly processor?: string;
}

/**
 * A short scenario that exercises most of the simulator. Two machines may share a sweep only if they get the
 * same digest for it.
 */
const PROBE_TESTCASE = `
title: a run by which two machines know each other
cluster: { nodes: 5, tokens: 8, consistency: linearizable }
network: { latency: { min: 1, max: 9 }, loss: 1%, duplicate: 1% }
workload: { kind: registers, clients: 2, keys: 3, operations: 60 }
faults:
  - { at: 300, crash: n2 }
  - { at: 400, partition: [[n1], [n3, n4]], until: 500 }
  - { at: 700, restart: n2, disk: kept }
end: 1000
expect: { register: linearizable }
`;
const PROBE_SEED = 1;

/** Returns what queue workers compare before they join a sweep or a search of these scenarios. */
export function identifyBuild(scenarios: readonly Scenario[]): Build {
  const { build } = readScenarioFile(PROBE_TESTCASE, 'probe.yaml');
  const { digest } = runSeed({ kind: 'scenario', build }, PROBE_SEED);
  const node = process.versions.node;
  return { version, program: hashProgram(), digest, node, ...identifyProcessor(scenarios) };
}

/** A seed gives the same run on every kind of processor, unless the scenario runs real programs. */
export function identifyProcessor(scenarios: readonly Scenario[]): { readonly processor?: string } {
  return scenarios.some(runsCommands) ? { processor: process.arch } : {};
}

/** Returns a short SHA-256 hash of the main bundle. */
export function hashProgram(): string {
  const bundle = join(INSTALL_ROOT, 'dist', 'orrery.cjs');
  return createHash('sha256').update(readFileSync(bundle)).digest('hex').slice(0, 16);
}

export function needsOtherProcessor({ processor }: Build, localBuild: Build): boolean {
  return processor !== undefined && processor !== localBuild.processor;
}

/** Returns why two builds are incompatible, or `undefined` if their results can be combined. */
export function describeMismatch(searchBuild: Build, localBuild: Build): string | undefined {
  if (searchBuild.version !== localBuild.version)
    return `the search uses version ${searchBuild.version}, but this machine has ${localBuild.version}`;
  if (searchBuild.program !== localBuild.program)
    return `the search uses build ${searchBuild.program}, but this machine has ${localBuild.program}`;
  if (needsOtherProcessor(searchBuild, localBuild))
    return (
      `its real programs repeat a seed only on one kind of processor, which is ${searchBuild.processor}, ` +
      `but this machine has ${localBuild.processor}`
    );
  if (searchBuild.digest === localBuild.digest) return undefined;
  return (
    `a probe run has digest ${searchBuild.digest} under the search's Node.js ${searchBuild.node}, ` +
    `but ${localBuild.digest} under Node.js ${localBuild.node} here`
  );
}
