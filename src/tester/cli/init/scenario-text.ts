/** Reads and extends the text of a scenario that may be incomplete, without changing what its owner has written. */

import { isMap, isScalar, type Scalar } from 'yaml';
import { parseYaml, toValue } from '../../../scenario/yaml/parse-yaml.ts';
import { setField } from '../flow/set-field.ts';
import type { ClientPorts, Port } from './ports.ts';

export type FieldPath = readonly (string | number)[];

export interface Entry {
  readonly command?: string;
  readonly use?: string;
  readonly hosts?: number;
  readonly port?: Port;
  readonly setup?: boolean;
}

interface Fields {
  readonly services?: Readonly<Record<string, Entry>>;
  readonly clients?: Readonly<Record<string, Entry>>;
  readonly workload?: Readonly<Record<string, unknown>>;
  readonly swarm?: unknown;
}

/** Only a port with this comment may be replaced. */
const GUESS = ' # a guess, which init may correct';

export function readFields(text: string): Fields {
  return toValue(parseYaml(text, { merge: true }).document) ?? {};
}

/** Returns the line of a field, from 1, or else that of the nearest field around it. An alias leads to its anchor. */
export function findLine(text: string, path: FieldPath): number {
  const { document, lineCounter, targets } = parseYaml(text);
  let [node, offset]: [unknown, number] = [document.contents, 0];
  for (const name of path) {
    const pair = isMap(node) && node.items.find(({ key }) => isScalar(key) && key.value === name);
    if (!pair) break;
    const target = [...targets].find(([alias]) => alias === pair.value)?.[1];
    [node, offset] = [target ?? pair.value, (target ?? (pair.key as Scalar)).range?.[0] ?? offset];
  }
  return lineCounter.linePos(offset).line;
}

/** Adds those of the fields in a block of YAML that the text lacks, down to the routes of a workload. */
export function addMissing(text: string, block: string): string {
  const add = (result: string, path: readonly string[], stated: unknown, fields: object): string =>
    Object.entries(fields).reduce((sum, [name, value]) => {
      const old: unknown = Object(stated)[name];
      if (old === undefined) return setField(sum, path, name, value) ?? sum;
      const isOpen =
        (name === 'workload' || path.length === 1) &&
        [old, value].every((one) => one instanceof Object && !Array.isArray(one));
      return isOpen ? add(sum, [...path, name], old, value) : sum;
    }, result);
  const [stated, fields] = [readFields(text), readFields(block)];
  const canAppend = /^services:/m.test(text) && !/^\.\.\./m.test(text);
  if (canAppend && Object.keys(fields).every((name) => !(name in stated)))
    return text + (text.endsWith('\n') ? '' : '\n') + block;
  return add(text, [], stated, fields);
}

/** @param text written by `init` alone */
export function markPorts(text: string): string {
  return text.replace(/^ {4}port: \d+$/gm, `$&${GUESS}`);
}

/** Sets the ports, also in the client that `init` has written. */
export function setPorts(text: string, ports: ClientPorts): string {
  return [...ports].reduce((sum, [name, port]) => {
    const old = readFields(sum).services?.[name]?.port;
    if (port === undefined || port === old) return sum;
    const added = `port: ${JSON.stringify(port)}`;
    const next = setField(sum, ['services', name], 'port', port) ?? sum;
    const index = findLine(next, ['services', name, 'port']) - 1;
    return next
      .split('\n')
      .map((line, at) => (at === index && line.trim() === added ? line + GUESS : line))
      .join('\n')
      .replace(`'%{http_code}' http://${name}:${old}/`, `'%{http_code}' http://${name}:${port}/`);
  }, text);
}

/** Returns the first of these ports that only the owner may set. */
export function findOwnedPort(
  text: string,
  ports: ClientPorts,
): readonly [string, Port | undefined] | undefined {
  return [...ports].find(([name, port]) => {
    const old = readFields(text).services?.[name]?.port;
    if (port === undefined || port === old) return false;
    const line = text.split('\n')[findLine(text, ['services', name, 'port']) - 1];
    return (old !== undefined && !line?.includes(GUESS)) || !setField(text, ['services', name], 'port', port);
  });
}
