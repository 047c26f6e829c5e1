/** The CPU time of a whole sweep of a cluster, with all its processes, as a share of what 0.5.0 needs. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeRaftScenario } from '../runner/search/explore/raft/raft-store.ts';
import { buildReleased } from '../store/server/build-released.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { startCounted } from './counted-command.ts';
import type { Figure } from './measure.ts';

const shipped = (name: string) => () => join(repositoryRoot, 'testcases/databases/rounds', `${name}.yaml`);

const CLUSTERS = {
  etcd: { getFile: shipped('etcd-keeps-writes'), bar: 0.5 },
  sentinel: { getFile: shipped('sentinel-loses-writes'), bar: 0.6 },
  orrery: { getFile: shipped('orrery-keeps-writes'), bar: 0.7 },
  raft: { getFile: writeRaftScenario, bar: 0.7 },
};

export async function* benchClusterCost(): AsyncIterable<Figure> {
  const released = buildReleased('0.5.0', true);
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    for (const [name, { getFile, bar }] of Object.entries(CLUSTERS)) {
      if (process.env['CLUSTERS']?.includes(name) === false) continue;
      const file = getFile(folder);
      const before = await measureSweep(released, file, folder);
      const now = await measureSweep(join(repositoryRoot, 'dist/application.cjs'), file, folder);
      yield { what: `${name}: CPU time of a sweep of four seeds`, value: now, unit: 's' };
      yield { what: `${name}: that time over the time of 0.5.0`, value: now / before, unit: '×', bar };
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureSweep(program: string, file: string, folder: string): Promise<number> {
  const lines: string[] = [];
  const command = [process.execPath, program, 'sweep', file, '--seeds', '1..4', '--workers', '1'];
  const { ended, readSeconds } = startCounted(folder, command, (line) => lines.push(line));
  await ended;
  if (!lines.some((line) => /(?:passed|failed): .*4 runs$/.test(line))) throw new Error(lines.join('\n'));
  return readSeconds();
}
