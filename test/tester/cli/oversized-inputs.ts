import { ALIASES, DEEP, type Files, type Inputs, MEGA, repeatLines } from '../../cli/oversized-inputs.ts';

const listFiles = (count: number, format: (index: number) => string): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${index}.yaml`, format(index)]));

const COMPOSE = 'services:\n  app: { build: ., command: node a.js, ports: ["80:80"] }\n';
const SCENARIO = 'services:\n  app: { command: node a.js, port: 80, envFile: .env }\n';
const FLOW = 'flow --openapi api.yaml';
const describe = (text: string): Files => ({
  'orrery.yaml': SCENARIO,
  'api.yaml': `openapi: 3.0.3\npaths: { /a: { post: {} } }\n${text}`,
});
const refer = (count: number): Files =>
  describe(repeatLines(count, (index) => `x-${index}: { $ref: ${index}.yaml }`));

export const TESTER_INPUTS: Inputs = {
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
