/** Adds to an operation the fields that the application has looked for, or has demanded. */
import type { Complaints } from './complaints.ts';
import { type Field, isWriting, type Operation, type ScalarSchema, type Schema } from './description.ts';
import { ALL_KEYS, ITEM, type Report } from './hook/report.ts';
import { isPlainName } from './sample-values.ts';

export const GUESSED: ScalarSchema = { kind: 'string', examples: [], isGuessed: true };
export const CREDENTIAL_HEADER = /token|auth|jwt|api.?key/;
/** Frameworks and their middleware look for these in any request. */
const USUAL_HEADER =
  /^(?:accept|content-|if-|sec-|access-control|cache-|transfer-|x-http|x-method|x-requested|x-real|x-next|x-middleware|next-|cf-)|forwarded|client-ip|[cx]srf|request-id|correlation|trace|^[a-z]+$/;
const MAX_DEPTH = 4;
const MAX_FIELDS = 60;

/**
 * Returns whether the operation has changed.
 * @param sibling the body that creates what the operation updates
 */
export function learnInput(
  operation: Operation,
  complaints: Complaints,
  sibling: Schema | undefined,
): boolean {
  const before = JSON.stringify(operation);
  learnParameters(operation, complaints);
  learnDemandedQuery(operation, complaints);
  if (isWriting(operation)) learnBody(operation, complaints, sibling);
  return JSON.stringify(operation) !== before;
}

/** Most of the parameters that a handler reads are optional, so only those that a refusal names are added. */
function learnParameters(operation: Operation, { reports, mentions }: Complaints): void {
  for (const report of reports) {
    if (report.kind !== 'query' && report.kind !== 'header') continue;
    const kind = report.kind;
    const [name = ''] = report.path;
    if (kind === 'header' && (USUAL_HEADER.test(name) || CREDENTIAL_HEADER.test(name))) continue;
    const known = operation.parameters[kind];
    if (
      mentions(name.replace(/^x-/, '')) &&
      known.every((field) => field.name.toLowerCase() !== name.toLowerCase())
    )
      operation.parameters = {
        ...operation.parameters,
        [kind]: [...known, { name, isRequired: true, schema: GUESSED }],
      };
  }
}

/** Adds what a validator requires of the query, and what a refusal demands if it cannot mean the body. */
function learnDemandedQuery(operation: Operation, { reports, demanded }: Complaints): void {
  const required = reports.flatMap((report) =>
    report.kind === 'query-schema' && report.schema.kind === 'object'
      ? report.schema.fields.filter(({ name, isRequired }) => isRequired || demanded.includes(name))
      : [],
  );
  const copiesQuery = reports.some((report) => report.kind === 'copy' && report.place === 'query');
  const meansQuery = !isWriting(operation) || (copiesQuery && !reports.some(isAboutJson));
  const guessed = (meansQuery ? listLacking(operation, demanded) : []).map((name) => ({
    name,
    schema: GUESSED,
  }));
  const query = new Map(operation.parameters.query.map((field) => [field.name, field]));
  for (const { name, schema } of [...required, ...guessed]) {
    const known = query.get(name);
    query.set(name, { ...known, name, isRequired: true, schema: merge(known?.schema, schema) });
  }
  operation.parameters = { ...operation.parameters, query: [...query.values()] };
}

function isAboutJson({ kind }: Report<Schema>): boolean {
  return kind === 'body' || kind === 'schema';
}

function listLacking(operation: Operation, demanded: readonly string[]): readonly string[] {
  const names = [
    ...listFieldNames(operation),
    ...operation.parameters.header.flatMap(({ name }) => name.split('-')),
  ];
  return demanded.filter((name) => !names.includes(name));
}

function learnBody(
  operation: Operation,
  { reports, demanded }: Complaints,
  sibling: Schema | undefined,
): void {
  const add = (path: readonly string[], schema: Schema = guessByName(path)): void => {
    if (path.length <= MAX_DEPTH) operation.body = merge(operation.body, nest(path, schema));
  };
  operation.body &&= settle(operation.body);
  const readsJson = reports.some(isAboutJson);
  let copied: readonly string[] | undefined;
  for (const report of reports) {
    if (report.kind === 'schema') add(report.path, report.schema);
    else if (report.kind === 'body' && report.path.at(-1) === ALL_KEYS) copied ??= report.path.slice(0, -1);
    else if (report.kind === 'body') add(report.path);
    else if (report.kind === 'file') {
      add(report.path, { kind: 'file' });
      operation.encoding = 'multipart';
    } else if (report.kind === 'form' && !readsJson) {
      add(report.path, GUESSED);
      if (operation.encoding === 'json') operation.encoding = 'form';
    }
  }
  // The hook has not seen the application look for these, so they belong to an object that it has copied.
  const [owner = []] = reports.flatMap((one) =>
    one.kind === 'copy' && one.place === 'body' ? [one.path] : [],
  );
  const lacking = owner.length > 0 ? demanded : listLacking(operation, demanded);
  for (const name of lacking) add([...owner, name], GUESSED);
  // A body that is passed on whole shows no fields.
  if (copied !== undefined && sibling !== undefined && listBodyFields(operation.body).length <= copied.length)
    add([], sibling);
}

function guessByName(path: readonly string[]): Schema {
  return isPlainName(path.findLast((key) => key !== ITEM) ?? '') ? GUESSED : { kind: 'unknown' };
}

/** Once an unknown field has been sent, it is a plain value unless a report says more. */
function settle(schema: Schema): Schema {
  if (schema.kind === 'list') return { ...schema, item: settle(schema.item) };
  if (schema.kind !== 'object') return schema.kind === 'unknown' ? GUESSED : schema;
  return { ...schema, fields: schema.fields.map((field) => ({ ...field, schema: settle(field.schema) })) };
}

function nest(path: readonly string[], inner: Schema): Schema {
  return path.reduceRight(
    (schema, name): Schema =>
      name === ITEM
        ? { kind: 'list', item: schema }
        : { kind: 'object', fields: [{ name, isRequired: false, schema }] },
    inner,
  );
}

export function isGuess(schema: Schema): boolean {
  return schema.kind === 'unknown' || ('examples' in schema && schema.isGuessed === true);
}

/** What is declared beats a guess. Otherwise the known schema stays, and gains the fields that it lacks. */
function merge(known: Schema | undefined, added: Schema): Schema {
  if (known === undefined || (isGuess(known) && !isGuess(added))) return added;
  if (known.kind === 'list' && added.kind === 'list')
    return { ...known, item: merge(known.item, added.item) };
  if (known.kind === 'object' && known.fields.length === 0 && added.kind === 'list') return added;
  if (known.kind !== 'object' || added.kind !== 'object') return known;
  const fields = new Map(known.fields.map((field) => [field.name, field]));
  for (const { name, isRequired, schema } of added.fields) {
    const own = fields.get(name);
    if (own !== undefined || fields.size < MAX_FIELDS)
      fields.set(name, {
        ...own,
        name,
        isRequired: own?.isRequired || isRequired,
        schema: merge(own?.schema, schema),
      });
  }
  return { ...known, fields: [...fields.values()] };
}

function listBodyFields(schema: Schema | undefined): readonly Field[] {
  if (schema?.kind === 'list') return listBodyFields(schema.item);
  return schema?.kind === 'object'
    ? schema.fields.flatMap((field) => [field, ...listBodyFields(field.schema)])
    : [];
}

/** Returns the fields of an operation at any depth. */
export function listFields({ body, parameters }: Operation): readonly Field[] {
  return [...listBodyFields(body), ...parameters.path, ...parameters.query];
}

export function listFieldNames(operation: Operation): readonly string[] {
  return listFields(operation).map(({ name }) => name);
}
