/** The entry of `openapi.cjs`. It is a bundle of its own, so that no other command loads its libraries. */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { basename, join, resolve, sep } from 'node:path';
import { $RefParser, type FileInfo, JSONParserErrorGroup } from '@apidevtools/json-schema-ref-parser';
import { InputBudget, LIMITS, LimitError } from '../../../../base/lib/limits.ts';
import { cleanYaml, parseYaml, toValue } from '../../../../scenario/yaml/parse-yaml.ts';
import {
  type Description,
  type DescriptionText,
  isObject,
  isScalar,
  MAX_DESCRIPTION_BYTES,
  type Schema,
} from '../description.ts';
import { readOperations, toBasePath } from './operations.ts';
import { SchemaReader, toList, toObject } from './schemas.ts';

const MAX_OPERATIONS = 1000;
const MAX_WARNINGS = 3;
const MAX_MESSAGE_LENGTH = 160;

/** Reads OpenAPI 2, 3.0 or 3.1. Returns what is wrong with it, if it cannot be used. */
export async function parseDescription(
  { source, text, folder }: DescriptionText,
  readFile: (path: string) => string,
): Promise<Description | string> {
  const parser = new $RefParser();
  const problems = new Set<string>();
  const budget = new InputBudget(MAX_DESCRIPTION_BYTES, LIMITS.openApiFiles);
  // The library goes on after an error in a referenced file.
  let excess: string | undefined;
  const readPart = (file: string): string => {
    try {
      if (excess !== undefined) return '{}';
      if (statSync(file).size > MAX_DESCRIPTION_BYTES) throw new LimitError(`${basename(file)} is too large`);
      return cleanYaml(budget.addFile(readFile(file)));
    } catch (error) {
      if (error instanceof LimitError) excess = error.message;
      throw error;
    }
  };
  const read = ({ url }: FileInfo): string => {
    const file = folder !== undefined && url.startsWith('/') ? decodeURIComponent(url) : '';
    if (existsSync(file) && realpathSync(file).startsWith(join(realpathSync(folder ?? '.'), sep)))
      return readPart(file);
    problems.add(`${shorten(file || url)} is no file of the project, and is not fetched`);
    return '{}';
  };
  try {
    const document = parseText(budget.addFile(text), budget);
    if (!isObject(document) || !/^[23]\b/.test(`${document['openapi'] ?? document['swagger']}`))
      return 'it has no field openapi or swagger with the version 2 or 3';
    if (Object.keys(toObject(document['paths'])).length > MAX_OPERATIONS)
      return `it has more than ${MAX_OPERATIONS} operations`;
    await parser.dereference(folder === undefined ? '/served' : resolve(folder, source), document, {
      continueOnError: true,
      // `budget` limits the files, and has a message for that.
      maxExternalDocuments: Number.POSITIVE_INFINITY,
      resolve: { http: false, file: { canRead: true, read } },
    });
  } catch (error) {
    if (error instanceof RangeError) return 'its references form a circle, or it is nested too deeply';
    if (!(error instanceof JSONParserErrorGroup))
      return shorten(error instanceof Error ? error.message : `${error}`);
    for (const { message } of error.errors) problems.add(shorten(message));
  }
  if (excess !== undefined) return excess;
  const { paths, servers, basePath, components, securityDefinitions, consumes } = toObject(parser.schema);
  const operations = readOperations(paths, consumes, (problem) => problems.add(shorten(problem)));
  if (operations.length > MAX_OPERATIONS) return `it has more than ${MAX_OPERATIONS} operations`;
  if (operations.length === 0) return [...problems][0] ?? 'it has no operation below paths';
  const schemes = Object.values(toObject(toObject(components)['securitySchemes'] ?? securityDefinitions)).map(
    toObject,
  );
  for (const { type, scheme = type, in: place } of schemes)
    if (
      place === 'query' ||
      /^(?:basic|digest|mutualTLS|openIdConnect)$/i.test(isScalar(scheme) ? `${scheme}` : '')
    )
      problems.add(
        `${place === 'query' ? 'a key in the query' : `the security scheme ${scheme}`} is not used`,
      );
  const moreCount = problems.size - MAX_WARNINGS;
  return {
    operations,
    basePaths: [...new Set([...toList(servers), { url: basePath }].map(toBasePath))],
    keyHeaders: schemes.flatMap(({ name, in: place }) =>
      place === 'header' && typeof name === 'string' && /^[\w-]+$/.test(name) ? [name.toLowerCase()] : [],
    ),
    warnings: [...[...problems].slice(0, MAX_WARNINGS), ...(moreCount > 0 ? [`and ${moreCount} more`] : [])],
  };
}

/** Reads a JSON Schema without references. */
export function readSchema(schema: unknown): Schema {
  return new SchemaReader(() => {}).read(schema, undefined);
}

function parseText(text: string, budget: InputBudget): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // This is slower, and also says in which line JSON is damaged.
    const { document, problem } = parseYaml(text, { merge: true, uniqueKeys: false }, budget);
    if (problem !== undefined) throw new SyntaxError(problem);
    return toValue(document);
  }
}

function shorten(message: string): string {
  return message.replace(/:?\n.*/s, '').slice(0, MAX_MESSAGE_LENGTH);
}
