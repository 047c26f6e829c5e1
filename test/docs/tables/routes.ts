import { CONTROLLER_ROUTES } from '../../../src/store/server/controller/routes.ts';
import { NODE_ROUTES } from '../../../src/store/server/rest/node-routes.ts';
import { code, plain, table } from './table.ts';

/** What can be asked of a node, as `/openapi.json` has it. */
export function routeTable(): string {
  const rows = Object.entries(NODE_ROUTES).map(([route, { summary, responses }]) => [
    code(route),
    plain(summary),
    Object.entries(responses ?? { 200: { description: summary } })
      .map(([status, { description }]) =>
        description === summary ? status : `${status} ${plain(description)}`,
      )
      .join('<br>'),
  ]);
  return table(['request', 'what it does', 'responses'], rows);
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
  return table(
    ['request', 'what it does'],
    Object.entries(CONTROLLER_ROUTES).map(([route, { summary }]) => [code(route), plain(summary)]),
  );
}
