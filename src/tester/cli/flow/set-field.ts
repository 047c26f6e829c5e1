import { isMap, isNode, isScalar } from 'yaml';
import { parseYaml } from '../../../scenario/yaml/parse-yaml.ts';

/** Sets a field of the mapping at `path` in YAML, and leaves all other text as it is. Returns undefined if the mapping is missing or shared. */
export function setField(
  text: string,
  path: readonly string[],
  key: string,
  value: unknown,
): string | undefined {
  const map = parseYaml(text, { merge: true }).document.getIn(path);
  if (!isMap(map) || !map.range || map.anchor !== undefined) return undefined;
  const [old, json] = [map.get(key, true), JSON.stringify(value)];
  if (isScalar(old) && old.value === value) return text;
  if (isNode(old) && old.range) {
    const [start, end] = old.range;
    // The range of a block includes the end of its last line.
    return text.slice(0, start) + json + text.slice(text.slice(0, end).trimEnd().length);
  }
  const [start] = map.range;
  if (map.flow)
    return `${text.slice(0, start + 1)} "${key}": ${json}${map.items.length > 0 ? ',' : ''}${text.slice(start + 1)}`;
  const indent = ' '.repeat(start - text.lastIndexOf('\n', start) - 1);
  return `${text.slice(0, start)}${key}: ${json}\n${indent}${text.slice(start)}`;
}
