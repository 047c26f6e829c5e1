import { IS_SOAK } from '../../../soak.ts';
import { testTraced } from '../hosting/run-project.ts';
import { runCluster } from '../hosting/small-cluster.ts';
import { reword } from './reworded-store.ts';

/** Runs a store and, if that is undecided, runs it again with the printed lines that have the true meanings. */
async function settle(t, { scenario, files, meanings, title }, wanted: string) {
  const first = await runCluster(t, scenario, files);
  const lines = (first.judged.caveats ?? [])
    .flatMap(({ choices = [] }) => choices)
    .filter((line) => line.endsWith(`means: ${meanings[/to: (\w+)/.exec(line)[1]]} }`));
  const isOpen = first.judged.met === 'undecided';
  const last = isOpen ? await runCluster(t, `${scenario}responses: [${lines}]`, files) : first;
  t.log(`${wanted === 'yes' ? 'correct' : 'broken'}: ${first.judged.met}`);
  t.is(last.judged.met, wanted, [title, ...lines, last.unmet].join('\n'));
}

for (let seed = 1; seed <= (IS_SOAK ? 200 : 4); seed += 1)
  testTraced(
    `in wording ${seed}, a correct store passes and a broken one fails, at the latest with the printed lines`,
    async (t) => {
      const { correct, broken } = reword(seed);
      await settle(t, correct, 'yes');
      await settle(t, broken, 'no');
    },
  );
