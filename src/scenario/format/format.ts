/** Writes a scenario as YAML. */
import type { Document, YAMLMap } from 'yaml';
import { isCollection, isMap, isPair, isScalar, isSeq, parseDocument, Document as YamlDocument } from 'yaml';
import { assert } from '../../lib/assert.ts';
import { canonicalText } from '../../lib/json.ts';
import { buildScenario } from '../build.ts';
import { parseScenario } from '../file/parse.ts';
import type { Scenario } from '../scenario.ts';
import { ScenarioError } from '../scenario-error.ts';
import { formatFields } from './scenario.ts';

const LINE_WIDTH = 120;
/** Values of up to this length, as JSON, stay in the line of their name. */
const MAX_INLINE_LENGTH = 100;
/** A long text that a folded block represents exactly. */
const FOLDABLE_TEXT = /^\S\P{Cc}{100,}\S$/u;

/**
 * Formats a scenario as a testcase file that is parsed as an equal one: random choices and expanded acts are
 * written out, each act with its number. A fault and its end are one entry, unless that would change the order
 * of acts.
 */
export function formatScenario(playedScenario: Scenario): string {
  const { protocol, ...rest } = playedScenario;
  const { program: _, runner: __, ...protocolFields } = protocol ?? { file: '' };
  const scenario = protocol === undefined ? rest : { ...rest, protocol: protocolFields };
  const readable = formatAsYaml(scenario, true);
  if (isReadBack(readable, scenario)) return readable;
  const exact = formatAsYaml(scenario, false);
  assert(isReadBack(exact, scenario), 'a scenario is not read back as it was written');
  return exact;
}

function isReadBack(text: string, scenario: Scenario): boolean {
  try {
    const parsedScenario = buildScenario(parseScenario(text, 'the written scenario'), scenario.seed);
    return canonicalScenario(parsedScenario) === canonicalScenario(scenario);
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}

function formatAsYaml(scenario: Scenario, paired: boolean): string {
  const document = new YamlDocument(formatFields(scenario, paired), {
    aliasDuplicateObjects: false,
    version: '1.2',
  });
  return printDocument(document);
}

/** Prints YAML in the layout of the testcases. */
export function printDocument(document: Document): string {
  setLayout(document);
  return document.toString({ lineWidth: LINE_WIDTH, flowCollectionPadding: true });
}

/** Lines of their own for top-level names, long texts and list entries; everything else stays in one line. */
function setLayout(document: Document): void {
  if (!isMap(document.contents)) return;
  for (const pair of document.contents.items) {
    if (!isPair(pair)) continue;
    if (isScalar(pair.value) && FOLDABLE_TEXT.test(String(pair.value.value)))
      pair.value.type = 'BLOCK_FOLDED';
    if (!isCollection(pair.value)) continue;
    const hasLinePerItem = isSeq(pair.value) && isScalar(pair.key) && pair.key.value === 'faults';
    if (!hasLinePerItem) pair.value.flow = JSON.stringify(pair.value).length <= MAX_INLINE_LENGTH;
    else for (const item of pair.value.items) if (isCollection(item)) item.flow = true;
  }
}

/** Equal texts for equal scenarios: leaves out undefined values. */
function canonicalScenario(scenario: Scenario): string {
  return canonicalText(JSON.parse(JSON.stringify(scenario)));
}

/** Both sides of a comparison use the same seed, so its value does not matter. */
const ANY_SEED = 1;

/** Removes fields of a scenario file that have their default value. */
export function withoutDefaults(text: string): string {
  const document = parseDocument(text);
  const meaning = canonicalMeaning(text);
  if (meaning === undefined || !isMap(document.contents)) return text;
  const shorten = ({ items }: YAMLMap): void => {
    for (const pair of [...items]) {
      const index = items.indexOf(pair);
      items.splice(index, 1);
      if (canonicalMeaning(printDocument(document)) === meaning) continue;
      items.splice(index, 0, pair);
      if (isMap(pair.value)) shorten(pair.value);
    }
  };
  shorten(document.contents);
  return printDocument(document);
}

/** Equal for texts of equal scenarios; undefined if a text is invalid. */
function canonicalMeaning(text: string): string | undefined {
  try {
    const scenario = buildScenario(parseScenario(text, 'the shortened scenario'), ANY_SEED);
    return canonicalScenario(scenario);
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
}
