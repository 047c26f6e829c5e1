/** The CPU time until each bug of the Raft store is found, by the plain rounds of `sweep` and by `explore`. */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { RAFT_BUGS, writeRaftScenario } from '../runner/search/explore/raft/raft-store.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { timeFirstFinding } from './counted-command.ts';
import type { Figure } from './measure.ts';

const FOLDER = join(repositoryRoot, 'out/bench/clusters');
const { CAP = '300', FIRST_SEED = '1', BUGS, SEARCHES } = process.env;
/** The flags of each command, and the line with which it reports its first failure. */
const COMMANDS = {
  sweep: { flags: ['--seeds', `${FIRST_SEED}..${Number(FIRST_SEED) + 9999}`], finding: /^ +reproduce/ },
  explore: { flags: ['--seed', FIRST_SEED, '--time', '24h'], finding: /^ +FAILS/ },
};

export async function* benchClusters(): AsyncGenerator<Figure> {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  for (const bug of RAFT_BUGS.filter((name) => BUGS?.includes(name) ?? true))
    for (const [name, { flags, finding }] of Object.entries(COMMANDS)) {
      if (SEARCHES?.includes(name) === false) continue;
      const value = await timeFirstFinding(
        FOLDER,
        [name, writeRaftScenario(FOLDER, bug), ...flags],
        finding,
        Number(CAP),
      );
      yield {
        what: `${bug}: CPU time to the first failure by ${name}`,
        value,
        unit: 's',
        ...(name === 'explore' && { bar: Number(CAP) }),
      };
    }
}
