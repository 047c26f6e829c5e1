/** For each reader, inputs past its limits. */

type Files = Readonly<Record<string, string>>;

const MEGA = 2 ** 20;
export const repeatLines = (count: number, format: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${format(index)}\n`).join('');
const listFiles = (count: number, format: (index: number) => string): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${index}.yaml`, format(index)]));

const DEEP = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;
const ALIASES = `x-0: &a0 [a]\n${repeatLines(12, (index) => `x-${index + 1}: &a${index + 1} [${`*a${index},`.repeat(9)}]`)}`;
const CSV = 'client,op,key,start,end,value\n0,put,x,0,1,';
const EVENT = '{"type":"invoke","process":0,"f":"write","value":';
const COMPOSE = 'services:\n  app: { build: ., command: node a.js, ports: ["80:80"] }\n';
const SCENARIO = 'services:\n  app: { command: node a.js, port: 80, envFile: .env }\n';
const FLOW = 'flow --openapi api.yaml';
const describe = (text: string): Files => ({
  'orrery.yaml': SCENARIO,
  'api.yaml': `openapi: 3.0.3\npaths: { /a: { post: {} } }\n${text}`,
});
const refer = (count: number): Files =>
  describe(repeatLines(count, (index) => `x-${index}: { $ref: ${index}.yaml }`));

export const OVERSIZED_INPUTS: Readonly<
  Record<string, readonly [command: string, createFiles: () => Files]>
> = {
  'a CSV row': ['check h', () => ({ h: `${CSV}"${'0,put,x,1,2,3\n'.repeat(MEGA)}` })],
  'a deep CSV cell': ['check h', () => ({ h: `${CSV}${DEEP}\n` })],
  'a JSON object': ['check h', () => ({ h: `${EVENT}[${'1,'.repeat(33 * MEGA)}` })],
  'a deep JSON value': ['check h', () => ({ h: `${EVENT}${DEEP}}\n` })],
  'an EDN map': ['check h', () => ({ h: `{:value [${'1 '.repeat(5 * MEGA)}` })],
  'deep discards in EDN': ['check h', () => ({ h: '#_'.repeat(MEGA) })],
  'a line of a Jepsen log': ['check h', () => ({ h: 'x'.repeat(9 * MEGA) })],
  'a deep value of a flag': [`check h --initial ${DEEP}`, () => ({ h: `${CSV}1\n` })],
  'a line of dbg.log': ['grade --log dbg.log --as create', () => ({ 'dbg.log': 'x'.repeat(9 * MEGA) })],
  'a line of a backup': ['restore backup --data data', () => ({ backup: 'x'.repeat(66 * MEGA) })],
  'a long .env': ['init', () => ({ 'compose.yaml': COMPOSE, '.env': 'A=1\n'.repeat(MEGA) })],
  'a .env that doubles': [
    'run a.yaml',
    () => ({ 'a.yaml': SCENARIO, '.env': `A=x\n${'A=$A$A\n'.repeat(40)}` }),
  ],
  'a deep .env': ['init', () => ({ 'compose.yaml': COMPOSE, '.env': `A=${'${B:-'.repeat(20_000)}` })],
  'aliases of compose': ['init', () => ({ 'compose.yaml': COMPOSE + ALIASES })],
  'variables of compose': [
    'init',
    () => ({ 'compose.yaml': `${COMPOSE}x-a: ${'$A'.repeat(9000)}`, '.env': `A=${'x'.repeat(90_000)}` }),
  ],
  'a deep compose file': ['init', () => ({ 'compose.yaml': `x-a: ${DEEP}` })],
  'includes of compose': [
    'init',
    () => ({
      'compose.yaml': 'include: [0.yaml]',
      ...listFiles(30, (index) =>
        index === 29 ? COMPOSE : `include: [${index + 1}.yaml, ${index + 1}.yaml]`,
      ),
    }),
  ],
  'a chain of extends': [
    'init',
    () => ({
      'compose.yaml': `services:\n${repeatLines(9000, (index) => `  s${index}: { extends: s${index + 1} }`)}`,
    }),
  ],
  'keys of a scenario': ['run a.yaml', () => ({ 'a.yaml': repeatLines(90_000, (index) => `k${index}: 1`) })],
  'values of a scenario': ['run a.yaml', () => ({ 'a.yaml': `faults: [${'1,'.repeat(490_000)}]` })],
  'aliases of a scenario': ['run a.yaml', () => ({ 'a.yaml': ALIASES })],
  'aliases of a configuration': ['serve --config a.yaml', () => ({ 'a.yaml': ALIASES })],
  'aliases of OpenAPI': [FLOW, () => describe(ALIASES)],
  'values of OpenAPI': [FLOW, () => describe(`x-a: [${'1,'.repeat(2 * MEGA)}]`)],
  'large files of OpenAPI': [
    FLOW,
    () => ({ ...refer(20), ...listFiles(20, () => '- 1234567\n'.repeat(100_000)) }),
  ],
  'many files of OpenAPI': [FLOW, () => ({ ...refer(2100), ...listFiles(2100, () => 'a: 1') })],
  'accepted keys': [
    'sweep a.yaml --accepted keys',
    () => ({ 'a.yaml': 'services: { mail: { use: smtp } }', keys: 'a\n'.repeat(MEGA) }),
  ],
};
