import { subscribe } from 'node:diagnostics_channel';
import type { Route } from '../report.ts';

interface RouteOptions {
  readonly method: string | readonly string[];
  readonly url: string;
  readonly schema?: { readonly body?: object; readonly querystring?: object };
}

interface Fastify {
  addHook(name: 'onRoute', hook: (route: RouteOptions) => void): void;
}

/** Returns a function that lists the routes of Fastify, with their schemas. */
export function followFastify(): () => readonly Route[] {
  const routes: RouteOptions[] = [];
  subscribe('fastify.initialization', (message) =>
    (message as { fastify: Fastify }).fastify.addHook('onRoute', (route) => void routes.push({ ...route })),
  );
  return () =>
    routes.flatMap(({ method: methods, url: path, schema }) =>
      [methods].flat().map((method) => ({
        method,
        path,
        body: toJsonSchema(schema?.body),
        query: toJsonSchema(schema?.querystring),
      })),
    );
}

/** Builders have theirs in `valueOf`. The schemas of other validators, and shared ones, are learned from requests. */
function toJsonSchema(given: object | undefined): unknown {
  const schema = given?.valueOf();
  return schema !== undefined && 'properties' in schema ? schema : undefined;
}
