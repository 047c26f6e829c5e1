import { isAlias, isMap, isScalar, isSeq, type ParsedNode } from 'yaml';
import { LIMITS } from '../../base/lib/limits.ts';
import type { LocatedContent, PositionTree } from '../fields/positions.ts';
import { type Place, ScenarioError } from '../scenario-error.ts';
import type { ParsedYaml } from './parse-yaml.ts';

/** The maximum nesting depth of lists and maps in a testcase. */
const MAX_DEPTH = 40;
const MAX_VALUES = LIMITS.yamlValues;
const MAX_ALIASES = 1000;
export const ALLOWED_SIZE = `at most ${MAX_VALUES} values, ${MAX_ALIASES} aliases and ${MAX_DEPTH} levels, counted with all aliases expanded`;

/**
 * Converts the `yaml` package's syntax tree into plain JavaScript values, plus a parallel tree of source
 * positions for error messages.
 * @param getPlace maps an offset in the text to a line and column
 * @throws ScenarioError if the document exceeds a size limit
 */
export function convertYamlTree(
  targets: ParsedYaml['targets'],
  contents: ParsedNode,
  getPlace: (offset: number) => Place,
): LocatedContent {
  // Aliases are expanded by copying, so without limits a few lines could exhaust memory ("billion laughs").
  let valueCount = 0;
  let aliasCount = 0;

  /** `keyPlace` is the position of the YAML node's key, if it is a value in a map. */
  function convert(parsedNode: ParsedNode, keyPlace: Place | undefined, depth: number): LocatedContent {
    const place = getPlace(parsedNode.range[0]);
    valueCount += 1;
    if (isAlias(parsedNode)) aliasCount += 1;
    if (valueCount > MAX_VALUES || aliasCount > MAX_ALIASES || depth > MAX_DEPTH)
      throw new ScenarioError(place, 'the file is too large', ALLOWED_SIZE);
    const node = isAlias(parsedNode) ? targets.get(parsedNode) : parsedNode;
    const children = new Map<string, PositionTree>();
    const positions: PositionTree = { valuePlace: place, keyPlace, children };
    const addChild = (key: string, child: LocatedContent): unknown => {
      children.set(key, child.positions);
      return child.value;
    };
    if (isScalar(node)) return { value: toPlainValue(node.value, node.source), positions };
    if (isSeq<ParsedNode>(node)) {
      const list = node.items.map((item, index) => addChild(`${index}`, convert(item, undefined, depth + 1)));
      return { value: list, positions };
    }
    // Anything that is not a scalar, a list or a map counts as an empty value.
    if (!isMap<ParsedNode, ParsedNode | null>(node)) return { value: null, positions };
    // Without a prototype, a key such as `__proto__` is harmless.
    const map: Record<string, unknown> = Object.create(null);
    for (const { key, value } of node.items) {
      const childKeyPlace = getPlace(key.range[0]);
      if (!isScalar(key)) throw new ScenarioError(childKeyPlace, 'a key must be a scalar', 'plain names');
      const child =
        value === null ? createEmptyValue(childKeyPlace) : convert(value, childKeyPlace, depth + 1);
      map[String(key.value)] = addChild(String(key.value), child);
    }
    return { value: map, positions };
  }

  return convert(contents, undefined, 0);
}

/** The value of a key without one. It is located at the key. */
function createEmptyValue(keyPlace: Place): LocatedContent {
  return { value: null, positions: { valuePlace: keyPlace, keyPlace, children: new Map() } };
}

/** Keeps integers as numbers. Other numbers stay source text, so that `0.1` can become an exact fraction. */
export function toPlainValue(value: unknown, source: string | undefined): unknown {
  if (typeof value !== 'number') return value;
  return Number.isSafeInteger(value) && String(value) === source ? value : (source ?? String(value));
}
