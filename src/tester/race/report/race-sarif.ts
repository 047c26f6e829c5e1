/** The findings of `orrery race` for code scanning. Source: OASIS, "Static Analysis Results Interchange Format 2.1.0". */
import type { RaceResult } from '../find-races.ts';
import type { RaceFinding } from '../finding.ts';
import { isFailing } from './race.ts';

const RULES: Readonly<Record<RaceFinding['kind'], string>> = {
  race: 'Work that overlaps must end as it would in turn',
  crash: 'Work that is cut off must happen wholly or not at all',
  retry: 'A repeated request must take effect once',
  leak: 'A request must end its transaction',
  order: 'The order of arrival must not matter',
};

export interface SarifPlace {
  /** From the root of the repository. */
  readonly path: string;
  readonly line: number;
}

export interface SarifContext {
  readonly version: string;
  /** For a finding without a line in the repository. */
  readonly scenario: SarifPlace;
  locate(key: string, source: string): SarifPlace | undefined;
}

/** Mild and accepted findings are left out. */
export function toSarif({ findings, coverage, notTried }: RaceResult, context: SarifContext): object {
  const rules = Object.entries(RULES).map(([id, text]) => ({
    id,
    shortDescription: { text },
    fullDescription: { text },
    help: { text },
  }));
  const run = {
    tool: { driver: { name: 'Orrery', semanticVersion: context.version, rules } },
    invocations: [
      {
        executionSuccessful: coverage?.isComplete === true,
        toolExecutionNotifications: notTried.map((text) => ({
          level: 'note',
          message: toMessage(`not tried: ${text}`),
        })),
      },
    ],
    results: findings.filter(isFailing).map((finding) => toResult(finding, context)),
  };
  return { $schema: 'https://json.schemastore.org/sarif-2.1.0.json', version: '2.1.0', runs: [run] };
}

function toResult(
  { key, kind, title, effect, advice, statements }: RaceFinding,
  { locate, scenario }: SarifContext,
): object {
  const placed = statements.flatMap((statement) => {
    const place = statement.source === undefined ? undefined : locate(key, statement.source);
    return place === undefined ? [] : [{ ...statement, place }];
  });
  const main = placed.find(({ part }) => part === 'write') ?? placed[0];
  return {
    ruleId: kind,
    level: 'error',
    message: toMessage([`${title}: ${effect}.`, advice ?? [], `Key: ${key}`].flat().join('\n')),
    locations: [toLocation(main?.place ?? scenario)],
    relatedLocations: placed.map(({ place, by, text }, id) => ({
      id,
      ...toLocation(place),
      message: toMessage(`${by}: ${text}`),
    })),
    partialFingerprints: { 'orreryKey/v1': key },
  };
}

function toLocation({ path, line }: SarifPlace): object {
  const uri = path.split('/').map(encodeURIComponent).join('/');
  return { physicalLocation: { artifactLocation: { uri }, region: { startLine: line } } };
}

/** Brackets would make a link (3.11.6), and braces a placeholder (3.11.5). */
function toMessage(text: string): object {
  return { text: text.replace(/[\\[\]]/g, '\\$&').replace(/[{}]/g, '$&$&') };
}
