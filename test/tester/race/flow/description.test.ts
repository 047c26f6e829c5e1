import test from 'ava';
import { findLastError } from '../../../../src/base/lib/error-cause.ts';
import { readComplaints } from '../../../../src/tester/race/flow/complaints.ts';
import { hasSucceeded } from '../../../../src/tester/race/flow/draft.ts';
import {
  extractDescription,
  parseDescription,
  readDescriptionFile,
} from '../../../../src/tester/race/flow/find-description.ts';
import { declareRoute, listUnused } from '../../../../src/tester/race/flow/flow-coverage.ts';
import { addRoutes, describeRoutes } from '../../../../src/tester/race/flow/routes.ts';
import type { Step } from '../../../../src/tester/race/flow/step.ts';
import { writeProject } from '../../../cli/project.ts';

const parse = (document: unknown) =>
  parseDescription({
    source: 'api',
    text: typeof document === 'string' ? document : JSON.stringify(document),
  });
const withBody = (schema: unknown, parts = {}) => ({
  openapi: '3.0.3',
  paths: { '/pets': { post: { requestBody: { content: { 'application/json': { schema } } } } } },
  parts,
});
const ref = (name: string | number) => ({ $ref: `#/parts/${name}` });

test('the three versions give the same operation', async (t) => {
  const pet = (name: object) => ({
    allOf: [{ properties: { id: { readOnly: true } } }, { required: ['name'], properties: { name } }],
  });
  for (const document of [
    {
      swagger: '2.0',
      basePath: '/v1/',
      paths: { '/pets': { post: { parameters: [{ in: 'body', name: 'pet', schema: ref('pet') }] } } },
      parts: { pet: pet({ example: 'Rex' }) },
    },
    {
      ...withBody({ ...pet({ type: 'string' }), example: { name: 'Rex' } }),
      servers: [{ url: 'https://pets.example/v1' }],
    },
    {
      ...withBody(pet({ anyOf: [{ type: 'null' }, { type: ['string'], examples: ['Rex'] }] })),
      openapi: '3.1.0',
      servers: [{ url: '/{v}', variables: { v: { default: 'v1' } } }],
    },
  ])
    t.like(await parse(document), {
      basePaths: ['/v1'],
      operations: [
        {
          method: 'POST',
          body: {
            fields: [{ name: 'name', isRequired: true, schema: { kind: 'string', examples: ['Rex'] } }],
          },
        },
      ],
    });
});

test('a damaged or huge description is refused with its reason', async (t) => {
  const paths = Object.fromEntries(Array.from({ length: 1001 }, (_, index) => [`/${index}`, { get: {} }]));
  for (const [document, message] of [
    ['{"openapi": "3.0.0",\n"paths": {', /^api: .*line 2.*; correct this/],
    ['[]', /no field openapi/],
    [{ openapi: '3.0.0', paths: 7 }, /no operation/],
    [{ openapi: '3.0.0', paths }, /more than 1000 operations/],
    [' '.repeat(5_000_001), /larger than 5 MB/],
    [`{"openapi":"3.0.0","paths":${'['.repeat(50_000)}${']'.repeat(50_000)}}`, /nested too deeply/],
  ] as const)
    await t.throwsAsync(parse(document), { message });
});

test('a reference that is missing, remote or circular gives a warning', async (t) => {
  t.regex(`${(await parse(withBody(ref('none')))).warnings}`, /none/);
  t.regex(`${(await parse(withBody({ $ref: 'https://pets.invalid/pet.json' }))).warnings}`, /is not fetched/);
  t.regex(
    await parse(withBody(ref('a'), { a: ref('b'), b: ref('a') })).then(
      ({ warnings }) => `${warnings}`,
      String,
    ),
    /circle/,
  );
});

test('a schema that contains itself, or doubles at each level, is read to a bounded size', async (t) => {
  const parts = Array.from({ length: 40 }, (_, level) => ({
    allOf: [ref((level + 1) % 40), ref((level + 1) % 40)],
    properties: Object.fromEntries([...'abcdefgh'].map((name) => [name, ref((level + 1) % 40)])),
  }));
  t.true(JSON.stringify(await parse(withBody(ref(0), parts))).length < 200_000);
});

test('a file may refer to others in its project, and to no other', async (t) => {
  const schema = { properties: { near: { $ref: 'near.yaml' }, far: { $ref: '../far.yaml' } } };
  const root = writeProject(t, {
    'my app/openapi.json': `\ufeff${JSON.stringify(withBody(schema))}`,
    'my app/near.yaml': 'example: one',
    'far.yaml': 'example: two',
  });
  const { operations, warnings } = await parseDescription(
    readDescriptionFile(`${root}/my app`, 'openapi.json'),
  );
  t.deepEqual(JSON.stringify(operations).match(/one|two/g), ['one']);
  t.regex(`${warnings}`, /far\.yaml is no file of the project/);
});

test('a description may be spread over hundreds of files', async (t) => {
  const names = Array.from({ length: 300 }, (_, index) => `${index}.json`);
  const root = writeProject(t, {
    'openapi.json': JSON.stringify(withBody({ allOf: names.map(($ref) => ({ $ref })) })),
    ...Object.fromEntries(names.map((name) => [name, '{}'])),
  });
  t.like(await parseDescription(readDescriptionFile(root, 'openapi.json')), {
    operations: [{ path: '/pets' }],
  });
});

test('a description is found in the script of Swagger UI, and not in a page', (t) => {
  const swaggerDoc = withBody({});
  t.deepEqual(
    JSON.parse(
      `${extractDescription(`var options = ${JSON.stringify({ swaggerDoc, customOptions: {} }, null, 2)};`)}`,
    ),
    swaggerDoc,
  );
  t.is(extractDescription('<html>"openapi": "3.0.0"'), undefined);
});

test('a request counts for the one operation that fits it best', async (t) => {
  const paths = {
    '/users/{id}': { put: {}, get: {} },
    '/users/me': { put: {} },
    '/notes': { post: {} },
    '/users/{id}/notes': { post: {} },
  };
  t.deepEqual(
    listUnused(await parse({ openapi: '3.0.0', paths }), [
      'PUT /v1/users/me {}',
      'POST /v1/users/7/notes/?all=1',
    ]),
    ['PUT /users/{id}', 'POST /notes'],
  );
});

test('only the declared parameters of a route are hidden', async (t) => {
  const templates = [
    '/users/{id}',
    '/users/me',
    '/{page}',
    '/jobs/{name}:cancel',
    '/users/{id}/notes/{slug}',
  ];
  const description = await parse({
    openapi: '3.0.0',
    paths: Object.fromEntries(templates.map((path) => [path, { put: {} }])),
  });
  t.is(declareRoute(description, 'PUT /v1/users/?/notes/first/'), 'PUT /v1/users/?/notes/?/');
  t.is(declareRoute(description, 'PUT /about'), 'PUT /?');
  for (const route of ['PUT /users/me', 'POST /users/ann', 'PUT /admin/reset', 'PUT /jobs/a:cancel'])
    t.is(declareRoute(description, route), route);
});

test('the field that a validator misses is found in its response', (t) => {
  for (const data of [
    {
      detail: [
        { type: 'missing', loc: ['body', 'due_at'], msg: 'Field required', input: { title: 'title' } },
      ],
    },
    { due_at: ['This field is required.'] },
    { message: ['due_at should not be empty'], error: 'Bad Request' },
    { message: "body must have required property 'due_at'" },
    { errors: [{ path: 'due_at', msg: 'is required', value: 'title' }] },
  ]) {
    const { demanded, mentions } = readComplaints({ data, reply: {} } as Step);
    t.deepEqual([...new Set(demanded), mentions('due_at'), mentions('title')], ['due_at', true, false]);
  }
});

test('the routes that a description lacks are added to it', async (t) => {
  const paths = ['/v1/pets', '/v1/users/:id(\\d+)/pets', '/v1//toys{/:id}', '/files/*'];
  const routes = await describeRoutes(paths.map((path) => ({ method: 'POST', path })));
  t.deepEqual(
    addRoutes(await parse(withBody({})), routes).operations.map(({ path }) => path),
    ['/pets', '/v1/toys/{id}', '/v1/users/{id}/pets'],
  );
});

test('an example is tried with its declared type first', async (t) => {
  for (const [type, example, examples] of [
    ['number', '1234.5', [1234.5, '1234.5']],
    ['integer', '12345678901234567890', ['12345678901234567890']],
    ['boolean', 'false', [false, 'false']],
    ['string', 123456, ['123456', 123456]],
    [undefined, 7, [7]],
  ] as const) {
    const [{ body } = {}] = (await parse(withBody({ type, example }))).operations;
    t.deepEqual(body && 'examples' in body && body.examples, examples);
  }
});

test('the cause of a server error is the last error in the log, also in JSON', (t) => {
  const harmless = 'RangeError: unknown locale';
  t.is(findLastError([harmless, 'TypeError: no lid', '    at handleError (a.js:1:1)']), 'TypeError: no lid');
  t.is(
    findLastError([harmless, JSON.stringify({ level: 50, err: { message: 'no "lid"' }, msg: 'failed' })]),
    'Error: no "lid"',
  );
});

test('an empty list of errors is no refusal', (t) => {
  const reply = { status: 200, headers: [] };
  t.deepEqual(
    [[], {}, null, ['no'], 'no'].map((error) => hasSucceeded({ reply, data: { error } } as unknown as Step)),
    [true, true, true, false, false],
  );
});

test('a refused field may be named like a part of the refusal', (t) => {
  const data = { error: { fieldErrors: { type: ['expected one of "bug"|"idea"'], message: ['Too small'] } } };
  const { mentions, listChoices } = readComplaints({ data, reply: {} } as Step);
  t.deepEqual([mentions('message'), ...listChoices('type', 'type1')], [true, 'bug']);
});

test('several body parameters of Swagger are the fields of one object', async (t) => {
  const parameters = ['name', 'breed'].map((name) => ({ in: 'body', name, type: 'string' }));
  const { operations } = await parse({ swagger: '2.0', paths: { '/pets': { post: { parameters } } } });
  t.like(operations[0].body, { kind: 'object', fields: [{ name: 'name' }, { name: 'breed' }] });
});

test('an error whose message begins with a line break is quoted with its later lines', (t) => {
  const stack = '    at create (server.js:6:1)';
  t.is(
    findLastError(['QueryError: ', 'create failed:', '', 'no berth', stack, 'GET / 500']),
    'QueryError: create failed: no berth',
  );
  t.is(
    findLastError([`QueryError:\nfirst\n${'code\n'.repeat(9)}no berth\n${stack}`]),
    'QueryError: first … no berth',
  );
});
