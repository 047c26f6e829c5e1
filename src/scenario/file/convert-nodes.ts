import type { Document, Node, ParsedNode } from 'yaml';
import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { Place } from '../scenario-error.ts';
import { ScenarioError } from '../scenario-error.ts';
import type { LocatedContent, PositionTree } from './positions.ts';

/** The maximum nesting depth of lists and maps in a testcase. */
export const MAX_DEPTH = 40;
const MAX_VALUES = 200_000;
const MAX_ALIASES = 1000;
const ALLOWED_SIZE = `at most ${MAX_VALUES} values, ${MAX_ALIASES} aliases and ${MAX_DEPTH} levels, what aliases stand for included`;

/**
 * Converts the `yaml` package's syntax tree into plain JavaScript values, plus a parallel tree of source
 * positions for error messages.
 * @param getPlace maps an offset in the text to a line and column
 * @throws ScenarioError if the document exceeds a size limit
 */
export function convertNodes(
  document: Document.Parsed,
  contents: ParsedNode,
  getPlace: (offset: number) => Place,
): LocatedContent {
  return new NodeConverter(document, getPlace).convert(contents, undefined, 0);
}

/**
 * Holds the counters of one conversion. Aliases are expanded by copying, so without limits a few lines could
 * exhaust memory (the "billion laughs" attack).
 */
class NodeConverter {
  readonly #document: Document.Parsed;
  readonly #getPlace: (offset: number) => Place;
  #valueCount = 0;
  #aliasCount = 0;

  constructor(document: Document.Parsed, getPlace: (offset: number) => Place) {
    this.#document = document;
    this.#getPlace = getPlace;
  }

  /** Converts a node recursively. `namePlace` is the position of its key, if it is a value in a map. */
  convert(parsedNode: ParsedNode, namePlace: Place | undefined, depth: number): LocatedContent {
    const place = this.#getPlace(parsedNode.range[0]);
    this.#valueCount += 1;
    if (isAlias(parsedNode)) this.#aliasCount += 1;
    if (this.#valueCount > MAX_VALUES || this.#aliasCount > MAX_ALIASES || depth > MAX_DEPTH) {
      throw new ScenarioError(place, 'too much for a testcase', ALLOWED_SIZE);
    }
    const node = this.#resolveAlias(parsedNode, place);
    const members = new Map<string, PositionTree>();
    const positions: PositionTree = { value: place, name: namePlace, members };
    if (isScalar(node)) return { value: toPlainValue(node.value, node.source), positions };
    if (isSeq<ParsedNode>(node)) {
      const list = node.items.map((item, index) => {
        const converted = this.convert(item, undefined, depth + 1);
        members.set(String(index), converted.positions);
        return converted.value;
      });
      return { value: list, positions };
    }
    // Anything that is not a scalar, a list or a map counts as an empty value.
    const map = isMap<ParsedNode, ParsedNode | null>(node)
      ? this.#convertMap(node.items, members, depth)
      : null;
    return { value: map, positions };
  }

  #resolveAlias(parsedNode: ParsedNode, place: Place): Node {
    const node = isAlias(parsedNode) ? parsedNode.resolve(this.#document) : parsedNode;
    if (node === undefined) throw new ScenarioError(place, 'an alias of nothing', 'names of anchors above');
    return node;
  }

  /** Converts the entries of a map, and adds their positions to `members`. */
  #convertMap(
    items: readonly { readonly key: ParsedNode; readonly value: ParsedNode | null }[],
    members: Map<string, PositionTree>,
    depth: number,
  ): unknown {
    // Without a prototype, a key such as `__proto__` is harmless.
    const map: Record<string, unknown> = Object.create(null);
    for (const { key, value } of items) {
      const namePlace = this.#getPlace(key.range[0]);
      if (!isScalar(key)) throw new ScenarioError(namePlace, 'a name that is no text', 'plain names');
      const name = String(key.value);
      const converted =
        value === null
          ? { value: null, positions: { value: namePlace, name: namePlace, members: new Map() } }
          : this.convert(value, namePlace, depth + 1);
      map[name] = converted.value;
      members.set(name, converted.positions);
    }
    return map;
  }
}

/**
 * Keeps plain integers as numbers. Other numbers stay source text, so that `0.1` can be parsed as an exact
 * fraction.
 */
function toPlainValue(value: unknown, source: string | undefined): unknown {
  if (typeof value !== 'number') return value;
  return Number.isSafeInteger(value) && String(value) === source ? value : (source ?? String(value));
}
