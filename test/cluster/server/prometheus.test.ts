import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { parse } from 'yaml';
import { Client } from '../../../src/cluster/client/client.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { needs } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { until } from '../../until.ts';
import { writeCertificate } from './certificate.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

const withPrometheus = needs('prometheus', 'promtool').test;

const alerts = join(repositoryRoot, 'docs/store/deploy/alerts.yml');

test('a node serves every metric that the alerts and the Grafana board name', async (t) => {
  const folder = temporaryFolder(t);
  const { cert, key } = writeCertificate(folder);
  const address = `127.0.0.1:${await freePorts(1)}`;
  const tls = ['--tls-cert', cert, '--tls-key', key];
  const node = new Running(['serve', '--storage', 'memory', '--listen', address, ...tls]);
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  const client = new Client({ nodes: [address], ca: readFileSync(cert, 'utf8') });
  t.teardown(() => client.close());
  const { body } = await client.ask('GET', '/metrics');
  const served = new Set([...String(body).matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name));
  const texts = [alerts, join(repositoryRoot, 'docs/store/deploy/grafana.json')].map((path) =>
    readFileSync(path, 'utf8'),
  );
  const named = texts.join().match(/\b(orrery|nodejs|process)_[a-z0-9_]+/g) ?? [];
  t.true(named.length > 30);
  t.deepEqual(
    named.filter((name) => !served.has(name.replace(/_bucket$/, ''))),
    [],
  );
});

withPrometheus('the alerts fire for what they describe, and not for a healthy cluster', (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'test.yml');
  const series = (values: Readonly<Record<string, string>>) =>
    Object.entries(values).map(([name, value]) => ({ series: name, values: `${value}x120` }));
  const healthy = {
    'orrery_warning{job="orrery",instance="n1",kind="clock"}': '0+0',
    'up{job="orrery",instance="n1"}': '1+0',
    'orrery_ready{job="orrery",instance="n1"}': '1+0',
    'orrery_ring_owners{job="orrery",instance="n1"}': '5+0',
    'orrery_ring_owners_away{job="orrery",instance="n1"}': '0+0',
    'orrery_ring_change_pending{job="orrery",instance="n1"}': '0+0',
    'orrery_http_requests_total{job="orrery",instance="n1",status="200"}': '0+6000',
    'orrery_http_requests_total{job="orrery",instance="n1",status="503"}': '0+6',
    'orrery_http_request_seconds_bucket{job="orrery",instance="n1",le="0.01"}': '0+6000',
    'orrery_http_request_seconds_bucket{job="orrery",instance="n1",le="1"}': '0+6000',
    'orrery_http_request_seconds_bucket{job="orrery",instance="n1",le="+Inf"}': '0+6000',
    'orrery_data_bytes{job="orrery",instance="n1"}': '1000+0',
    'orrery_data_limit_bytes{job="orrery",instance="n1"}': '2000+0',
    'orrery_certificate_end_seconds{job="orrery",instance="n1"}': '2592000+0',
    'orrery_hints{job="orrery",instance="n1"}': '0+0',
  };
  const ill = {
    'orrery_warning{job="orrery",instance="n1",kind="clock"}': '1+0',
    'up{job="orrery",instance="n1"}': '0+0',
    'orrery_ready{job="orrery",instance="n1"}': '0+0',
    'orrery_ring_owners{job="orrery",instance="n2"}': '1+0',
    'orrery_ring_owners_away{job="orrery",instance="n1"}': '3+0',
    'orrery_ring_change_pending{job="orrery",instance="n1"}': '1+0',
    'orrery_http_requests_total{job="orrery",instance="n1",status="503"}': '0+600',
    'orrery_http_request_seconds_bucket{job="orrery",instance="n1",le="0.01"}': '0+3000',
    'orrery_data_bytes{job="orrery",instance="n1"}': '1900+0',
    'orrery_certificate_end_seconds{job="orrery",instance="n1"}': '86400+0',
    'orrery_hints{job="orrery",instance="n1"}': '10000+100',
  };
  const { groups } = parse(readFileSync(alerts, 'utf8')) as {
    groups: { rules: { alert: string }[] }[];
  };
  const names = groups.flatMap(({ rules }) => rules.map(({ alert }) => alert));
  /** Counts the alerts that fire after 100 minutes. */
  const expecting = (values: Readonly<Record<string, string>>, count: number) => ({
    interval: '1m',
    input_series: series(values),
    promql_expr_test: [
      {
        expr: 'count(count by (alertname) (ALERTS{alertstate="firing"})) or vector(0)',
        eval_time: '100m',
        exp_samples: [{ labels: '{}', value: count }],
      },
    ],
  });
  const twoNodes = (owners: number): Record<string, string> =>
    Object.fromEntries(
      ['n1', 'n2'].flatMap((name) => [
        [`orrery_ready{job="orrery",instance="${name}"}`, '1+0'],
        [`orrery_ring_owners{job="orrery",instance="${name}"}`, `${owners}+0`],
      ]),
    );
  const tests = [
    expecting(twoNodes(2), 0),
    expecting(twoNodes(1), 1),
    expecting(healthy, 0),
    ...[499, 500].map((status) =>
      expecting(
        {
          ...healthy,
          [`orrery_http_requests_total{job="orrery",instance="n1",status="${status}"}`]: '0+600',
        },
        1,
      ),
    ),
    expecting({ ...healthy, ...ill }, names.length),
  ];
  writeFileSync(file, JSON.stringify({ rule_files: [alerts], evaluation_interval: '1m', tests }));
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' });
  t.is(status, 0, stdout + stderr);
});

withPrometheus('Prometheus can scrape a node with the read-only token, and parses all metrics', async (t) => {
  const settings = join(repositoryRoot, 'docker/prometheus.yml');
  t.is(spawnSync('promtool', ['check', 'config', '--syntax-only', settings]).status, 0);
  const folder = mkdtempSync(join(tmpdir(), 'orrery-prometheus-'));
  const port = await freePorts(2);
  const node = new Running([
    'serve',
    '--listen',
    `127.0.0.1:${port}`,
    '--storage',
    'memory',
    '--cache',
    'ttl',
    '--token',
    'all',
    '--read-token',
    'reading',
  ]);
  await node.says('listening');
  writeFileSync(join(folder, 'token'), 'reading');
  writeFileSync(
    join(folder, 'prometheus.yml'),
    JSON.stringify({
      global: { scrape_interval: '1s' },
      scrape_configs: [
        {
          job_name: 'orrery',
          authorization: { credentials_file: join(folder, 'token') },
          static_configs: [{ targets: [`127.0.0.1:${port}`] }],
        },
      ],
    }),
  );
  const home = `127.0.0.1:${port + 1}`;
  const flags = [
    `--config.file=${join(folder, 'prometheus.yml')}`,
    `--storage.tsdb.path=${join(folder, 'db')}`,
  ];
  const prometheus = spawn('prometheus', [...flags, `--web.listen-address=${home}`], { stdio: 'ignore' });
  t.teardown(async () => {
    prometheus.kill('SIGKILL');
    await node.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  const seen = (query: string) =>
    until(query, async () => {
      const { status, body } = await send('GET', `http://${home}/api/v1/query?query=${query}`).catch(() => ({
        status: 0,
        body: '',
      }));
      if (status !== 200) return undefined;
      const { data } = JSON.parse(body) as { data: { result: { value: [number, string] }[] } };
      return data.result[0]?.value[1];
    });
  t.is(await seen('up'), '1');
  t.is(await seen('orrery_members'), '1');
  t.is(await seen('orrery_keys'), '0');
});
