/** What holds for every finding of `explore`. How many bugs it finds is measured by `test/bench/raft-findings.ts`. */

import { runApplication, temporaryFolder } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { RAFT_BUGS, type RaftBug, writeRaftScenario } from './raft-store.ts';

const LIMITS = ['--runs', '40', '--time', '24h', '--workers', '1'];

needs(TRACER, 'cc').serial('each finding fails again, and a search near it passes without the bug', (t) => {
  const folder = temporaryFolder(t);
  const explore = (bug: RaftBug | undefined, ...flags: readonly string[]) =>
    runApplication(['explore', writeRaftScenario(folder, bug), ...LIMITS, ...flags], folder, {}, 3_600_000);
  const findings = RAFT_BUGS.flatMap((bug) => /explain (\S+)/.exec(explore(bug).stdout)?.[1] ?? []);
  t.log(findings);
  t.notDeepEqual(findings, []);
  for (const file of findings) {
    t.is(runApplication([file], folder).status, 1, file);
    t.is(explore(undefined, '--near', file, '--out', 'again').status, 0, file);
  }
});
