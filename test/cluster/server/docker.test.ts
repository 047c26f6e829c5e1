import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { DCLinter } from 'dclint';
import { validate } from 'dockerfile-utils';
import { parse } from 'yaml';
import { repositoryRoot } from '../../tidy/repository.ts';

/** The part of the linter's report that is checked. */
interface Linted {
  readonly messages: readonly { readonly type: string; readonly message: string }[];
}

const folder = join(repositoryRoot, 'docker');
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

test('the Dockerfile is valid', (t) => {
  t.deepEqual(validate(read('Dockerfile')), []);
});

test('the compose file matches its specification', (t) => {
  const linter = new DCLinter({ rules: {}, quiet: true, debug: false, exclude: [] });
  const results = linter.lintFiles([join(folder, 'compose.yaml')], false);
  const errors = results.flatMap(({ messages }: Linted) => messages.filter(({ type }) => type === 'error'));
  t.is(results.length, 1);
  t.deepEqual(errors, []);
});

test('the image runs as a user whom Kubernetes knows not to be root, on the Node.js of package.json', (t) => {
  const dockerfile = read('Dockerfile');
  t.regex(dockerfile, /^USER [1-9]\d*:[1-9]\d*$/m);
  const bases = [...dockerfile.matchAll(/^FROM node:(\d+)-slim/gm)].map(([, major]) => Number(major));
  const major = Number(/\d+/.exec(JSON.parse(read('../package.json')).engines.node));
  t.deepEqual(bases, [major, major]);
});

test('the five nodes of the compose file form a cluster and are scraped', (t) => {
  interface Node {
    readonly environment: Readonly<Record<string, string>>;
    readonly build?: object;
    readonly image: string;
    readonly restart: string;
  }
  const { services } = parse(read('compose.yaml'), { merge: true }) as { services: Record<string, Node> };
  const nodes = Object.entries(services).filter(([name]) => /^n\d$/.test(name));
  const homes = nodes.map(([name]) => `${name}:5001`);
  t.is(nodes.length, 5);
  t.is(nodes.filter(([, { build }]) => build !== undefined).length, 1);
  for (const [name, { environment, image, restart }] of nodes) {
    t.is(image, 'orrery');
    t.is(environment['ORRERY_EXPECT_NODES'], `${nodes.length}`);
    t.is(restart, 'on-failure');
    t.is(environment['ORRERY_JOIN'], homes.join());
    t.is(environment['ORRERY_ADVERTISE'], `${name}:5001`);
  }
  const { scrape_configs: jobs } = parse(read('prometheus.yml')) as {
    scrape_configs: { static_configs: { targets: string[] }[] }[];
  };
  t.deepEqual(jobs[0]?.static_configs[0]?.targets, homes);
});
