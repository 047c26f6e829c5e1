/** For each reader, inputs past its limits. */

export type Files = Readonly<Record<string, string>>;
export type Inputs = Readonly<Record<string, readonly [command: string, createFiles: () => Files]>>;

export const MEGA = 2 ** 20;
export const repeatLines = (count: number, format: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${format(index)}\n`).join('');

export const DEEP = `${'['.repeat(50_000)}${']'.repeat(50_000)}`;
export const ALIASES = `x-0: &a0 [a]\n${repeatLines(12, (index) => `x-${index + 1}: &a${index + 1} [${`*a${index},`.repeat(9)}]`)}`;
const CSV = 'client,op,key,start,end,value\n0,put,x,0,1,';
const EVENT = '{"type":"invoke","process":0,"f":"write","value":';

export const OVERSIZED_INPUTS: Inputs = {
  'a CSV row': ['check h', () => ({ h: `${CSV}"${'0,put,x,1,2,3\n'.repeat(MEGA)}` })],
  'a deep CSV cell': ['check h', () => ({ h: `${CSV}${DEEP}\n` })],
  'a JSON object': ['check h', () => ({ h: `${EVENT}[${'1,'.repeat(33 * MEGA)}` })],
  'a deep JSON value': ['check h', () => ({ h: `${EVENT}${DEEP}}\n` })],
  'an EDN map': ['check h', () => ({ h: `{:value [${'1 '.repeat(5 * MEGA)}` })],
  'deep discards in EDN': ['check h', () => ({ h: '#_'.repeat(MEGA) })],
  'a line of a Jepsen log': ['check h', () => ({ h: 'x'.repeat(9 * MEGA) })],
  'a deep value of a flag': [`check h --initial ${DEEP}`, () => ({ h: `${CSV}1\n` })],
  'a line of dbg.log': ['grade --log dbg.log --as create', () => ({ 'dbg.log': 'x'.repeat(9 * MEGA) })],
  'keys of a scenario': ['run a.yaml', () => ({ 'a.yaml': repeatLines(90_000, (index) => `k${index}: 1`) })],
  'values of a scenario': ['run a.yaml', () => ({ 'a.yaml': `faults: [${'1,'.repeat(490_000)}]` })],
  'aliases of a scenario': ['run a.yaml', () => ({ 'a.yaml': ALIASES })],
};
