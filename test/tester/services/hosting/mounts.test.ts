import { TINY_CACHE_YAML } from '../tiny-cache.ts';
import { runProject, testTraced as test } from './run-project.ts';

const toScenario = (fields: string): string =>
  `services: { idle: ${TINY_CACHE_YAML} }\nclients: { user: { command: sh -ex check.sh, hosts: 2, ${fields} } }`;

test('each host has its own mounts and volumes, and a mount shows the same files as the project', async (t) => {
  const mounts = '{ /usr/src/shop/app: ., /etc/shop.conf: a.txt, /run/secrets/key: a.txt, b.txt: a.txt }';
  const { met, log } = await runProject(t, toScenario(`mounts: ${mounts}, volumes: /usr/shop/data`), {
    'a.txt': 'a',
    'check.sh': `test $(cat /usr/src/shop/app/a.txt /etc/shop.conf /run/secrets/key b.txt) = aaaa
      test $(ls /usr/src/shop) = app
      echo b >>/usr/src/shop/app/a.txt; test $(cat a.txt) = ab
      cd /usr/shop/data; test ! -e c; echo c >c; test $(cat c) = c; test $(pwd -P) = /usr/shop/data`,
  });
  t.is(met, 'yes', log.join('\n'));
});

test('a volume keeps what was synced through a power failure', async (t) => {
  const scenario = `services: { app: { command: sh a.sh, volumes: /shop, ready: { output: boots } } }
faults: [{ at: 100, crash: app1 }, { at: 200, restart: app1 }]
end: 1000`;
  const { log } = await runProject(t, scenario, {
    'a.sh': 'echo >>/shop/a; sync; echo boots $(wc -l </shop/a); sleep 999',
  });
  t.regex(log.join('\n'), /boots 1.*boots 2/s);
});

for (const [fields, message] of [
  ['mounts: { /shop: missing }', /mounts: there is no .*missing; give/],
  ['mounts: { /shop: ., /shop/a: . }', /cannot mount \/shop\/a; give/],
  ['mounts: { /shop/../usr: . }', /cannot mount/],
  ['volumes: /srv/data', /cannot mount/],
  ['volumes: data', /cannot mount data/],
] as const)
  test(`${fields} is refused`, async (t) => {
    await t.throwsAsync(runProject(t, toScenario(fields)), { message });
  });
