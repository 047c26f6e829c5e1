import type { ServicesRun } from '../../../src/tester/services/recording/services-run.ts';
import { needs, REDIS } from '../../needs.ts';
import { saveFinding, startUntil } from '../race/counter.ts';
import { TRACER } from '../tracer.ts';

needs(TRACER, REDIS).test('play serves the run of a finding', async (t) => {
  const { getOutput } = await startUntil(
    t,
    saveFinding(t, '/add').cwd,
    ['play', 'orrery.yaml', '--port', '0'],
    'Ctrl-C',
  );
  const { origin } = new URL(getOutput().split('\n')[0] ?? '');
  const response = await fetch(`${origin}/run`, {
    method: 'POST',
    headers: { origin, 'content-type': 'application/json' },
    body: '[]',
  });
  const { traffic } = (await response.json()) as ServicesRun;
  t.deepEqual(traffic.faults, []);
  t.deepEqual(
    traffic.clash?.exchanges.map((id) => traffic.exchanges[id]?.summary),
    ['GET count', 'GET count', 'SET count 1', 'SET count 1'],
  );
});
