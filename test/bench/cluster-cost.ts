/** The CPU time of a whole sweep of a cluster, with all its processes, as a share of what 0.5.0 needs. */

import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suggestSample } from '../../src/sim/scenario/workload.ts';
import { writeRaftScenario } from '../corpus/raft/raft-store.ts';
import { buildReleased } from '../store/server/build-released.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { startCounted } from './counted-command.ts';
import type { Figure } from './measure.ts';

const shipped = (name: string) => () => join(repositoryRoot, 'testcases/databases/rounds', `${name}.yaml`);

/** A version manager's `python3` is a script that costs more than the interpreter. */
export const PYTHON_STORE = '/usr/bin/python3 store.py';

const CLUSTERS = {
  etcd: { getFile: shipped('etcd-keeps-writes'), bar: 0.5 },
  sentinel: { getFile: shipped('sentinel-loses-writes'), bar: 0.6 },
  unstartable: { getFile: (folder: string) => writeStore(folder, `${PYTHON_STORE} --unsynced-id`), bar: 0.5 },
  orrery: { getFile: shipped('orrery-keeps-writes'), bar: 0.7 },
  raft: { getFile: writeRaftScenario, bar: 0.7 },
  jvm: { getFile: writeJavaStore, bar: 0.7 },
};

export const isChosen = (name: string): boolean => process.env['CLUSTERS']?.includes(name) !== false;

export async function* benchClusterCost(): AsyncIterable<Figure> {
  const released = join(buildReleased('0.5.0', true), '../..');
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    cpSync(join(repositoryRoot, 'test/bench/stores'), folder, { recursive: true });
    for (const [name, { getFile, bar }] of Object.entries(CLUSTERS)) {
      if (!isChosen(name)) continue;
      const file = getFile(folder);
      // Side by side, since the speed of a virtual machine can change by a third within a minute.
      const [before, now] = await Promise.all([
        measureSweep(released, file),
        measureSweep(repositoryRoot, file),
      ]);
      yield { what: `${name}: CPU time of a sweep of four seeds`, value: now, unit: 's' };
      yield { what: `${name}: that time over the time of 0.5.0`, value: now / before, unit: '×', bar };
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function writeJavaStore(folder: string): string {
  execFileSync('javac', ['Store.java'], { cwd: folder });
  return writeStore(folder, 'java Store');
}

/** Writes the scenario for a program of `stores/`, and returns its path. */
export function writeStore(folder: string, program: string, hosts = 3): string {
  const scenario = {
    services: { store: { hosts, port: 8000, command: `${program} \${host} \${peers:{host}}` } },
    workload: {
      sample: suggestSample(hosts),
      http: { read: { path: '/{key}', value: '{value}' }, put: { path: '/{key}', body: '{value}' } },
    },
    // Stated, so that both versions plan rounds of the same length.
    swarm: { rounds: 6, failover: 1000 },
    expect: { register: 'linearizable' },
  };
  const file = join(folder, 'store.yaml');
  writeFileSync(file, JSON.stringify(scenario));
  return file;
}

/** @param root the checkout whose build runs the sweep */
export function measureSweep(root: string, file: string, seedCount = 4): Promise<number> {
  const summary = new RegExp(`(?:passed|failed): .*${seedCount} runs?$`);
  return measureCommand(root, ['sweep', file, '--seeds', `1..${seedCount}`, '--workers', '1'], summary);
}

export async function measureCommand(
  root: string,
  words: readonly string[],
  summary: RegExp,
): Promise<number> {
  const lines: string[] = [];
  const command = [join(root, 'Application'), ...words];
  // The scenario's folder is visible to its programs, so nothing may change there.
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    const { ended, readSeconds } = startCounted(cwd, command, (line) => lines.push(line));
    await ended;
    if (!lines.some((line) => summary.test(line))) throw new Error(lines.join('\n'));
    return readSeconds();
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
