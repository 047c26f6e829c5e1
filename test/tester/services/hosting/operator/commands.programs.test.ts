import { testWith } from '../../servers/installed.ts';
import { runCluster } from '../small-cluster.ts';

/** The two servers know nothing of each other, and the workload asks only whether a write is kept somewhere. */
const run = (t, action: string, faults = '') =>
  runCluster(
    t,
    `services: { db: { hosts: 2, port: 6379, actions: { chore: ${action} },
  command: redis-server --appendonly yes --appendfsync always --protected-mode no --save '' } }
timeFrom: ready
workload: { once: 1, every: 200, tcp: { put: 'SET {key} {value}', read: { send: 'GET {key}', value: '{value}' } } }
baseline: false
faults: [{ at: 900, action: chore, host: [db1, db2] }, ${faults}]
recovery: 1500
expect: { convergence: unchecked }`,
  );

testWith(['redis-server'], 'without a ready command, only one host loses its data', async (t) => {
  const blind = await run(t, '{ stopped: rm -r appendonlydir }');
  t.like(blind.tested.actions.chore, { begun: 1, succeeded: 1 });
  t.regex(blind.tested.actions.chore.reason, /the data of db1 is gone after the action chore/);
  t.regex(blind.unmet, /^acknowledged-writes broken/);
  t.is(
    (await run(t, '{ stopped: rm -r appendonlydir, ready: redis-cli ping }')).tested.actions.chore.succeeded,
    2,
  );
});

testWith(
  ['redis-server'],
  'an upgrade reaches every host, and is repeated after a power failure',
  async (t) => {
    const action = `{ stopped: "sh -c 'sleep 0.5; ln -sfn v\${index} current'", run: "sh -c 'test $(readlink current) = v\${index}'" }`;
    const { unmet, tested } = await run(t, action, '{ at: 1300, crash: db1, until: 1400 }');
    t.is(unmet, '');
    t.like(tested.actions.chore, { begun: 2, succeeded: 2 });
  },
);

testWith(['redis-server'], 'an action that has spared one host still empties only one other', async (t) => {
  const action = `{ stopped: "sh -c '[ \${index} = 1 ] || rm -r appendonlydir'" }`;
  const { tested } = await run(t, action, '{ at: 950, action: chore, host: db1 }');
  t.like(tested.actions.chore, { begun: 2, succeeded: 2 });
});

testWith(
  ['redis-server'],
  'a stopped command with shell syntax is undecided unless it changes a file',
  async (t) => {
    const futile = await run(t, '{ stopped: rm -rf append* }');
    t.regex(futile.unmet, /^exercised undecided: .*changed no file.*"sh -c 'rm -rf append\*'"/);
    t.like(futile.tested.actions.chore, { begun: 2, succeeded: 0, unchanged: 2 });
    for (const [command, unchanged] of [
      ['ln -s a* b', undefined],
      ["rm -f 'a*'", 2],
    ]) {
      const { unmet, tested } = await run(t, `{ stopped: "${command}" }`);
      t.like({ unmet, ...tested.actions.chore }, { unmet: '', succeeded: 2, unchanged });
    }
  },
);
