/** One bug in many spellings: the verdict never depends on the spelling, and every fixed twin passes. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import seedrandom from 'seedrandom';
import { quoteWord } from '../../../../src/systems/process/command-words.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import '../../services/servers/installed.ts';
import { IS_SOAK } from '../../../soak.ts';
import { APPS_FOLDER } from '../apps.ts';
import { remember, search, withPlayer } from '../recordings.ts';
import { SERVERS } from '../servers.ts';

const SAMPLE_SIZE = 2;
const cwd = join(APPS_FOLDER, '..');
const load = createRequire(join(cwd, 'spellings/server.cjs'));

const table = (['postgres', 'mysql', 'mongodb', 'redis'] as const).flatMap((server) => [
  ...Object.keys(load('./sql.cjs')[server] ?? {}).map((spelling) => ({
    server,
    spelling,
    bugs: ['lost', 'insert', 'skew', 'transfer'],
  })),
  {
    server,
    spelling: 'types',
    bugs: Object.keys(load('./types.cjs')[server]).map((type) => /^[a-z]+/i.exec(type)?.[0]),
  },
]);
const random = seedrandom('spellings');
const shuffled = table.map((row) => ({ row, rank: random() })).sort((a, b) => a.rank - b.rank);

/** Each of these spellings tries another bug. */
const sample = shuffled
  .slice(0, SAMPLE_SIZE)
  .map(({ row }, index) => ({ ...row, bugs: row.bugs.slice(index, index + 1) }));

for (const { server, spelling, bugs } of IS_SOAK ? table : sample)
  needs(TRACER, 'curl', SERVERS[server]).serial(
    `on ${server}, spelling "${spelling}" hides no bug and invents none`,
    async (t) => {
      const routes = bugs.flatMap((bug) => [`POST /bug/${bug}`, `POST /fixed/${bug}`]);
      const flow = routes.flatMap((route) =>
        route.endsWith('skew') ? [`${route} {"id":1}`, `${route} {"id":2}`] : [route],
      );
      const scenario = {
        services: {
          db: { use: server, ...(server !== 'redis' && { database: 'app' }) },
          app: {
            command: 'node spellings/server.cjs',
            cwd,
            port: 3000,
            after: 'db',
            env: { SERVER: server, SPELLING: spelling },
          },
        },
        clients: { user: { command: `sh apps/flow.sh ${flow.map(quoteWord).join(' ')}`, cwd } },
      };
      await withPlayer(scenario, async (real) => {
        const player = remember(new Map(), real);
        const wrong: string[] = [];
        for (const route of routes) {
          const only = route.endsWith('transfer') ? { route, crash: true } : { route, beside: route };
          // Traffic that cannot be decoded is a gap, so a fixed twin passes only once that is accepted.
          const hasGap = spelling === 'compressed' && route.includes('/fixed/');
          if (hasGap) t.is((await search(player, { only })).verdict, 'undecided');
          const accepted = new Set(hasGap ? ['skip db1'] : []);
          const { verdict, text } = await search(player, { only, accepted });
          if (verdict !== (route.includes('/bug/') ? 'failed' : 'passed')) wrong.push(`${route}\n${text}`);
        }
        t.is(wrong.length, 0, wrong.join('\n'));
      });
    },
  );
