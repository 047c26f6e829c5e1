/** Identifies the build of this program, so that a sweep never mixes results of different ones. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Build } from '../../sweep/queue/sweep-registry.ts';
import { runSeed } from '../../sweep/run-seed.ts';
import { programFile, version } from '../home.ts';
import { prepareTestcase } from '../testcase/testcase.ts';

/** A short run that uses most of the simulator. Machines that compute the same digest for it may share a sweep. */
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

/** Identifies this program on this machine. */
export function identifyBuild(): Build {
  const { digest } = runSeed(prepareTestcase({ file: 'probe.yaml', text: PROBE_TESTCASE }), 1);
  return { version, program: hashProgram(), digest, node: process.versions.node };
}

/** Hashes the program, since results of different programs must not be combined. */
export function hashProgram(): string {
  const bundle = join(dirname(programFile()), 'orrery.cjs');
  return createHash('sha256').update(readFileSync(bundle)).digest('hex').slice(0, 16);
}
