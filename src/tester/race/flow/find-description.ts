/** Finds the OpenAPI description of an application, in its files or at the usual paths. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import { readInChunks } from '../../../base/os/read-in-chunks.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { type Description, type DescriptionText, MAX_DESCRIPTION_BYTES } from './description.ts';
import type * as OpenApi from './openapi/entry.ts';

const FILES = ['.', 'docs', 'doc', 'api', 'spec', 'openapi', 'swagger', 'public', 'src', 'src/docs'].flatMap(
  (folder) =>
    ['openapi', 'swagger', 'swagger-output'].flatMap((name) =>
      ['json', 'yaml', 'yml'].map((type) => join(folder, `${name}.${type}`)),
    ),
);

/** The defaults of FastAPI, NestJS, Fastify, Django REST framework, swagger-ui-express, springdoc, swag and rswag. */
export const SERVED_PATHS: readonly string[] = ['', '/api', '/api/v1', '/v1'].flatMap((prefix) =>
  [
    ...'openapi.json swagger.json docs/json documentation/json schema/ swagger/?format=openapi'.split(' '),
    ...['', 'docs/', 'api-docs/', 'swagger/'].map((folder) => `${folder}swagger-ui-init.js`),
    ...(prefix === ''
      ? 'openapi.yaml api-docs.json v3/api-docs swagger/doc.json api-docs/v1/swagger.yaml'.split(' ')
      : []),
  ].map((path) => `${prefix}/${path}`),
);

export function isUrl(source: string): boolean {
  return /^https?:\/\//.test(source);
}

/** Returns a path from `folder`. */
export function findDescriptionFile(folder: string, subfolder = '.'): string | undefined {
  return [...FILES.map((file) => join(subfolder, file)), ...FILES].find((file) =>
    existsSync(resolve(folder, file)),
  );
}

/** @throws UserError */
export function readDescriptionFile(folder: string, source: string): DescriptionText {
  return { source, folder, text: readFile(resolve(folder, source)) };
}

/** Returns the description in a response, which may be the script that starts Swagger UI. */
export function extractDescription(body: string): string | undefined {
  const start = body.indexOf('\n  "swaggerDoc": {');
  if (start >= 0) return `${body.slice(body.indexOf('{', start), body.indexOf('\n  }', start))}}`;
  return !/^\s*</.test(body) && /(?:"|^)(?:openapi|swagger)"? ?: ?["']?\d/m.test(body) ? body : undefined;
}

/** @throws UserError */
export async function parseDescription(found: DescriptionText): Promise<Description> {
  requireSmall(found.source, found.text);
  const description = await loadOpenApi().parseDescription(found, readFile);
  if (typeof description !== 'string') return description;
  throw badInput(
    `${found.source}: ${sanitize(description)}; correct this OpenAPI description, or name another`,
  );
}

export function loadOpenApi(): typeof OpenApi {
  return createRequire(import.meta.url)(join(INSTALL_ROOT, 'dist/openapi.cjs'));
}

function readFile(path: string): string {
  let text = '';
  readInChunks(path, 'an OpenAPI description that can be read', (chunk) => {
    text += chunk;
    requireSmall(path, text);
  });
  return text;
}

function requireSmall(source: string, { length }: string): void {
  if (length > MAX_DESCRIPTION_BYTES)
    throw badInput(
      `${source}: larger than ${MAX_DESCRIPTION_BYTES / 1e6} MB; name a description with fewer operations`,
    );
}
