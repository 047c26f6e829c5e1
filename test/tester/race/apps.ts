/** Small applications with bugs that the variable FIXED removes. */

import { join } from 'node:path';
import { quoteWord } from '../../../src/systems/process/command-words.ts';
import type { RaceSettings } from '../../../src/tester/plan/services.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

export const APPS_FOLDER = join(repositoryRoot, 'test/tester/race/apps');

const INTERPRETERS: Record<string, string> = { cjs: 'node', py: '/usr/bin/python3', rb: 'ruby' };

export interface App {
  readonly file: string;
  readonly stores: readonly ('postgres' | 'mysql' | 'mongodb' | 'redis')[];
  /** Whether it calls an outside service. */
  readonly hasProvider?: true;
  /** Whether its recording also has each finding's schedule played by itself. */
  readonly recordsSchedules?: true;
  readonly hosts?: number;
  readonly settings?: RaceSettings;
  readonly flow: readonly string[];
  /** The findings that fail the search. */
  readonly keys: readonly string[];
}

const HAND_OFFS = ['hash', 'child', 'worker', 'immediate', 'variable'];

export const APPS: readonly App[] = [
  {
    file: 'sign-up.cjs',
    stores: ['postgres'],
    flow: ['POST /users {"email":"a@b.example","name":"Ann"}'],
    keys: ['race POST /users users'],
  },
  {
    file: 'posts.cjs',
    recordsSchedules: true,
    stores: ['postgres'],
    flow: ['POST /posts {"title":"Hello"}'],
    keys: ['race POST /posts posts', 'crash POST /posts posts', 'race POST /posts tags'],
  },
  {
    file: 'withdraw.cjs',
    stores: ['postgres'],
    flow: ['POST /withdraw {"amount":20}'],
    keys: ['race POST /withdraw wallets'],
  },
  {
    file: 'on-call.cjs',
    stores: ['postgres'],
    flow: ['POST /leave {"name":"ann"}', 'POST /return {"name":"ann"}', 'POST /leave {"name":"bob"}'],
    keys: ['race POST /leave doctors'],
  },
  {
    file: 'prices.cjs',
    stores: ['postgres', 'redis'],
    flow: ['GET /price', 'PUT /price {"price":7}'],
    keys: ['race GET /price products'],
  },
  {
    file: 'jobs.cjs',
    stores: ['postgres', 'redis'],
    flow: ['POST /orders {"item":"tea"}'],
    keys: ['race POST /orders orders', 'crash POST /orders orders', 'crash job:app orders'],
  },
  {
    file: 'seats.cjs',
    stores: ['postgres', 'redis'],
    flow: ['POST /book {"seat":4}'],
    keys: ['race POST /book bookings'],
  },
  {
    file: 'payments.cjs',
    stores: ['postgres'],
    flow: ['POST /payments {"amount":5} Idempotency-Key:k1'],
    keys: ['retry POST /payments payments'],
  },
  { file: 'likes.cjs', stores: ['mysql'], flow: ['POST /like {}'], keys: ['race POST /like posts'] },
  {
    file: 'profile.cjs',
    stores: ['mongodb'],
    flow: ['PUT /bio {"bio":"hello"}', 'PUT /password {}'],
    keys: ['race PUT /bio users'],
  },
  {
    file: 'members.py',
    stores: ['postgres'],
    flow: ['POST /join {"name":"ann"}'],
    keys: ['crash POST /join members'],
  },
  { file: 'coupons.py', stores: ['mysql'], flow: ['POST /redeem {}'], keys: ['race POST /redeem coupons'] },
  { file: 'stock.py', stores: [], flow: ['POST /sell {}'], keys: ['race POST /sell stock'] },
  { file: 'visits.rb', stores: ['redis'], flow: ['POST /visit {}'], keys: ['race POST /visit visits'] },
  {
    file: 'outcomes.cjs',
    stores: ['postgres'],
    hasProvider: true,
    flow: [
      'POST /renew',
      'POST /tickets',
      'POST /login',
      'POST /pay',
      'POST /claim',
      'POST /join',
      'POST /builds {"source":"first"}',
    ],
    keys: [
      'race POST /renew plans',
      'race POST /tickets tickets',
      'race POST /login codes',
      'race POST /pay orders',
      'leak POST /claim prizes',
      'race POST /join members',
      'race POST /builds builds',
    ],
  },
  {
    file: 'partners.cjs',
    stores: ['postgres', 'redis'],
    flow: [
      'GET /run',
      'DELETE /bundle',
      'POST /claim',
      'POST /attach',
      'GET /role',
      'PUT /role',
      'GET /theme',
      'PUT /theme',
    ],
    keys: [
      'race POST /claim steps',
      'race POST /attach tasks',
      'race GET /role members',
      'race PUT /role role',
      'race GET /run runs',
      'race DELETE /bundle bundles',
      'race GET /theme themes',
    ],
  },
  {
    file: 'habits.cjs',
    stores: ['postgres'],
    flow: [
      'POST /form',
      'POST /cart',
      'POST /cards',
      'POST /users',
      ...['a', 'b', 'c', 'sell'].map((field) => `POST /graphql {"query":"mutation{${field}}"}`),
    ],
    keys: ['race POST /graphql#sell stock'],
  },
  {
    file: 'workers.cjs',
    recordsSchedules: true,
    stores: ['postgres'],
    flow: ['POST /exports', 'POST /refunds', 'POST /parcels', 'POST /cancel'],
    keys: ['race job:app parcels', 'crash job:app exports', 'crash job:app wallets'],
  },
  {
    file: 'billing.cjs',
    recordsSchedules: true,
    stores: ['postgres'],
    hosts: 2,
    settings: { idle: 190_000 },
    flow: ['POST /plans'],
    keys: ['race job:app plans'],
  },
  {
    file: 'crowds.cjs',
    recordsSchedules: true,
    stores: ['postgres'],
    settings: { repeated: ['POST /points'], unordered: ['POST /state'] },
    flow: [
      'POST /guests {"name":"ann"}',
      'POST /notes',
      'POST /credits {} Webhook-Id:e1',
      'POST /points',
      'POST /state {"version":1}',
      'POST /state {"version":2}',
    ],
    keys: [
      'race POST /guests guests',
      'race POST /notes notes',
      'retry POST /credits credits',
      'retry POST /points points',
      'order POST /state states',
    ],
  },
  {
    file: 'pools.cjs',
    stores: ['postgres'],
    flow: ['POST /tickets'],
    keys: ['race POST /tickets', 'crash POST /tickets shows'],
  },
  {
    file: 'advice-postgres.cjs',
    stores: ['postgres'],
    hasProvider: true,
    flow: [
      'POST /names',
      'POST /albums',
      'POST /views',
      'POST /take',
      'PUT /bio',
      'PUT /city',
      'PUT /draft',
      'DELETE /draft',
      'POST /stays',
      'POST /left',
      'POST /right',
      'POST /pay',
      'POST /code',
    ],
    keys: [
      'race POST /names names',
      'race POST /albums albums',
      'race POST /views views',
      'race POST /take shelves',
      'race PUT /bio people',
      'race PUT /draft drafts',
      'race POST /stays stays',
      'race POST /left piles',
      'race POST /right piles',
      'race POST /pay bills',
      'race POST /code codes',
    ],
  },
  { file: 'advice-mysql.cjs', stores: ['mysql'], flow: ['POST /albums'], keys: ['race POST /albums albums'] },
  {
    file: 'advice-mongodb.cjs',
    stores: ['mongodb'],
    flow: ['POST /names', 'POST /albums', 'POST /views', 'POST /take', 'POST /code'],
    keys: [
      'race POST /code codes',
      'race POST /names names',
      'race POST /albums albums',
      'race POST /views views',
      'race POST /take shelves',
    ],
  },
  {
    file: 'advice-redis.cjs',
    stores: ['redis'],
    flow: [
      'POST /prize',
      'POST /views',
      'POST /marks',
      'POST /move',
      'POST /owner {"name":"ann"}',
      'POST /code',
    ],
    keys: [
      'race POST /owner owner',
      'race POST /code code',
      'race POST /prize prize',
      'race POST /views views',
      'race POST /marks marks',
      'crash POST /move left',
    ],
  },
  {
    file: 'files.cjs',
    stores: [],
    flow: ['POST /notes {"text":"hello"}', 'PUT /settings', 'DELETE /logo', 'POST /uploads'],
    keys: [
      'race POST /notes notes.json',
      'crash DELETE /logo logo.json',
      'race PUT /settings settings.json',
      'crash PUT /settings settings.json',
      'race POST /uploads uploads/*.png',
    ],
  },
  {
    file: 'promises.cjs',
    stores: ['postgres'],
    settings: { repeated: ['POST /credits'] },
    flow: [
      'POST /reports',
      'POST /token',
      'PUT /page {"text":"hello","version":1}',
      'POST /credits {"id":1}',
      'POST /imports',
      'POST /archive',
      'POST /sites',
      'PUT /avatar {"name":"first"}',
      'PUT /avatar {"name":"second"}',
    ],
    keys: [
      'crash job:app reports',
      'race POST /token tokens',
      'race PUT /page pages',
      'retry POST /credits credits',
      'crash POST /sites sites/ann/site.json',
      'crash PUT /avatar avatars/*.txt',
    ],
  },
  {
    file: 'hand-offs.cjs',
    stores: [],
    flow: HAND_OFFS.map((name) => `POST /${name}`),
    keys: HAND_OFFS.map((name) => `race POST /${name} ${name}.json`),
  },
  {
    file: 'locks.py',
    stores: [],
    flow: ['POST /names {}', 'POST /teams {}', 'POST /count {}', 'POST /votes {}'],
    keys: [
      'race POST /names names',
      'crash POST /teams teams',
      'race POST /count count.txt',
      'race POST /votes votes.txt',
    ],
  },
  {
    file: 'rules-responses.cjs',
    recordsSchedules: true,
    stores: ['postgres'],
    flow: [
      'POST /logout {} Authorization:secret',
      'DELETE /voucher',
      'PUT /camera {"shelf":7}',
      'PUT /link',
      'POST /device',
      'POST /stories',
      'POST /handles',
      'POST /number',
      'POST /quotes',
      'GET /article',
      'PUT /article {"title":"Tea","version":1}',
    ],
    keys: [
      'race POST /logout sessions',
      'race DELETE /voucher vouchers',
      'race PUT /camera cameras',
      'race PUT /link videos',
      'race POST /device devices',
      'race POST /stories topics',
      'race POST /handles handles',
      'race POST /number counters',
      'race POST /quotes quotes',
      'race PUT /article articles',
    ],
  },
  {
    file: 'rules-logs.cjs',
    stores: ['postgres'],
    flow: ['POST /capture', 'POST /refund', 'POST /deposit {} Idempotency-Key:k1'],
    keys: ['race POST /refund refunds', 'retry POST /deposit deposits'],
  },
  {
    file: 'rules-kills.cjs',
    stores: ['postgres', 'redis'],
    hasProvider: true,
    flow: ['POST /events', 'POST /ballots', 'POST /accounts'],
    keys: ['crash job:app topic', 'race POST /ballots tallies', 'crash POST /accounts accounts'],
  },
  {
    file: 'rules-caches.cjs',
    stores: ['redis'],
    flow: ['GET /motto', 'PUT /motto', 'POST /tries'],
    keys: ['race GET /motto motto', 'race POST /tries tries'],
  },
  {
    file: 'lookups.cjs',
    stores: ['postgres'],
    flow: ['POST /return {}', 'POST /take {}'],
    keys: ['race POST /return loans', 'race POST /return racks', 'race POST /take sheds'],
  },
];

export function createScenario(
  { file, stores, flow, hasProvider, hosts = 1, settings }: App,
  isFixed: boolean,
) {
  const servers = Object.fromEntries(
    stores.map((use) =>
      use === 'redis'
        ? ['redis', { use }]
        : ['db', { use, database: 'app', user: 'app', password: 'secret' }],
    ),
  );
  const command = `${INTERPRETERS[file.split('.')[1] ?? '']} ${file}`;
  return {
    title: `${file} has no race`,
    services: {
      ...servers,
      ...(hasProvider && { provider: { file: join(APPS_FOLDER, 'provider.cjs'), port: 80 } }),
      app: {
        command,
        hosts,
        cwd: APPS_FOLDER,
        port: 3000,
        after: Object.keys(servers),
        env: { FIXED: isFixed },
      },
    },
    ...(settings && { race: settings }),
    clients: { user: { command: `sh flow.sh ${flow.map(quoteWord).join(' ')}`, cwd: APPS_FOLDER } },
  };
}
