import { CONTROLLER_ROUTES } from '../../../src/cluster/controller/routes.ts';
import { NODE_ROUTES } from '../../../src/cluster/server/rest/node-routes.ts';
import { code, plain, table } from './table.ts';

/** What can be asked of a node, as `/openapi.json` has it. A text that many responses share stands once. */
export function routeTable(): string {
  const routes = Object.entries(NODE_ROUTES).map(([route, { summary, responses }]) => ({
    route,
    summary,
    texts: Object.entries(responses ?? { 200: { description: summary } }).map(([status, { description }]) =>
      description === summary ? status : `${status} ${plain(description)}`,
    ),
  }));
  const allTexts = routes.flatMap(({ texts }) => texts);
  const count = (text: string): number => allTexts.filter((other) => other === text).length;
  const usual = ['400', '413', '422', '501', '503', '507'].flatMap((status) =>
    allTexts
      .filter((text) => text.startsWith(status))
      .sort((a, b) => count(b) - count(a))
      .slice(0, 1),
  );
  const rows = routes.map(({ route, summary, texts }) => [
    code(route),
    plain(summary),
    texts.map((text) => (usual.includes(text) ? text.slice(0, 3) : text)).join('<br>'),
  ]);
  const usualRows = usual.map((text) => [text.slice(0, 3), text.slice(4)]);
  return `${table(['request', 'what it does', 'responses'], rows)}\n${table(['status without a text', 'meaning'], usualRows)}`;
}

/** Parameters and headers, each with the requests that take it. */
export function parameterTable(): string {
  const taken = new Map<string, { readonly cells: readonly string[]; readonly routes: string[] }>();
  for (const [route, { parameters = [] }] of Object.entries(NODE_ROUTES))
    for (const { name, in: place, description } of parameters) {
      const shown = place === 'query' ? `?${name}=` : `${name}:`;
      const known = taken.get(shown + description) ?? {
        cells: [code(shown), plain(description)],
        routes: [],
      };
      known.routes.push(code(route));
      taken.set(shown + description, known);
    }
  const rows = [...taken.values()].map(({ cells, routes }) => [...cells, routes.join(', ')]);
  return table(['parameter or header', 'meaning', 'accepted by'], rows);
}

export function controllerTable(): string {
  const summaries = new Map(Object.entries(NODE_ROUTES).map(([route, { summary }]) => [route, summary]));
  const routes = Object.entries(CONTROLLER_ROUTES);
  const shared = routes.filter(([route, { summary }]) => summaries.get(route) === summary);
  const own = routes.filter((entry) => !shared.includes(entry));
  return table(
    ['request', 'what it does'],
    [
      ...own.map(([route, { summary }]) => [code(route), plain(summary)]),
      [shared.map(([route]) => code(route)).join(', '), 'The same as [at a node](#requests)'],
    ],
  );
}
