import test from 'ava';
import { RouteTable } from '../../../../src/cluster/server/rest/route-table.ts';

const createRoute = (summary: string) => ({ summary, handle: () => {} });

const table = new RouteTable({
  'GET /nodes': createRoute('nodes'),
  'GET /partition/{key}': createRoute('partition'),
  'GET /nodes/{id}/dump': createRoute('dump'),
  'DELETE /nodes/{id}': createRoute('removal'),
});

for (const [method, path, route, parameter] of [
  ['GET', '/nodes', 'nodes', ''],
  ['GET', '/partition/a/b%20c', 'partition', 'a/b%20c'],
  ['GET', '/partition/{key}', 'partition', '{key}'],
  ['GET', '/nodes/12/dump', 'dump', '12'],
  ['DELETE', '/nodes/7', 'removal', '7'],
] as const)
  test(`${method} ${path} is the route ${route} with the parameter '${parameter}'`, (t) => {
    t.like(table.find(method, path), { route: { summary: route }, pathParameter: parameter });
  });

for (const [method, path] of [
  ['POST', '/nodes'],
  ['GET', '/partition/'],
  ['GET', '/nodes/x/dump'],
  ['DELETE', '/nodes/7/dump'],
  ['DELETE', '/nodes/{id}'],
  ['GET', '/__proto__'],
] as const)
  test(`${method} ${path} is no route`, (t) => {
    t.is(table.find(method, path), undefined);
  });

test('a route needs the token although another method of its path is public', (t) => {
  const routes = new RouteTable({
    'GET /health': { ...createRoute('health'), isPublic: true },
    'POST /health': createRoute('change'),
  });
  t.deepEqual(
    ['GET', 'HEAD', 'POST', 'PUT'].map((method) => routes.isPublic(method, '/health')),
    [true, true, false, true],
  );
});

test('a path with an unknown parameter is a bug', (t) => {
  t.throws(() => new RouteTable({ 'GET /zones/{other}': createRoute('zone') }), {
    message: /\{id\}, \{key\} or \{name\}/,
  });
});
