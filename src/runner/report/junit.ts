/** JUnit XML, for CI servers. */
import { escapeDirection } from '../../base/lib/terminal-codes.ts';

export interface JUnitTest {
  readonly name: string;
  /** Absent if the test has passed. */
  readonly outcome?: {
    readonly element: 'failure' | 'error' | 'skipped';
    readonly message: string;
    readonly type?: string;
    readonly text?: string;
  };
}

export interface JUnitSuite {
  readonly name: string;
  readonly properties?: Readonly<Record<string, string | number>>;
  readonly tests: readonly JUnitTest[];
}

export function formatJUnitSuites(command: string, suites: readonly JUnitSuite[]): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="orrery ${command}" ${formatCounts(suites.flatMap(({ tests }) => tests))}>`,
    ...suites.flatMap(formatSuite),
    '</testsuites>',
    '',
  ].join('\n');
}

/** A finding that does not fail its search is skipped. */
export function createFindingTest(finding: {
  readonly key: string;
  readonly isFailing: boolean;
  readonly message: string;
  readonly text: string;
}): JUnitTest {
  const { key: name, isFailing, message, text } = finding;
  return {
    name,
    outcome: isFailing ? { element: 'failure', message, text } : { element: 'skipped', message },
  };
}

export function createSearchTest(
  verdict: 'passed' | 'failed' | 'undecided',
  gaps: readonly string[],
): JUnitTest {
  const name = 'the search is complete';
  return verdict === 'undecided'
    ? { name, outcome: { element: 'error', message: gaps.join('; ') } }
    : { name };
}

function formatSuite({ name, properties = {}, tests }: JUnitSuite): readonly string[] {
  const lines = Object.entries(properties).map(
    ([key, value]) => `      <property name="${key}" value="${escapeXml(`${value}`)}"/>`,
  );
  return [
    `  <testsuite name="${escapeXml(name)}" ${formatCounts(tests)}>`,
    ...(lines.length === 0 ? [] : ['    <properties>', ...lines, '    </properties>']),
    ...tests.map((test) => formatTest(name, test)),
    '  </testsuite>',
  ];
}

function formatTest(suite: string, { name, outcome }: JUnitTest): string {
  const start = `    <testcase classname="${escapeXml(suite)}" name="${escapeXml(name)}"`;
  if (outcome === undefined) return `${start}/>`;
  const { element, message, type, text } = outcome;
  const tag = `${start}><${element} message="${escapeXml(message)}"`;
  if (text === undefined) return `${tag}/></testcase>`;
  if (element === 'skipped') return `${tag}/><system-out>${escapeXml(text)}</system-out></testcase>`;
  return `${tag}${type === undefined ? '' : ` type="${type}"`}>${escapeXml(text)}</${element}></testcase>`;
}

function formatCounts(tests: readonly JUnitTest[]): string {
  const count = (element: string): number =>
    tests.filter(({ outcome }) => outcome?.element === element).length;
  return `tests="${tests.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`;
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Escapes text for XML content and attributes. Characters that XML 1.0 forbids become U+FFFD. */
function escapeXml(text: string): string {
  return (
    escapeDirection(text)
      // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what must not pass
      .replaceAll(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '\ufffd')
      .replaceAll(/[&<>"]/g, (character) => ENTITIES[character] ?? character)
  );
}
