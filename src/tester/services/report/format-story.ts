/** The story of a failure of services in the terminal, with the tables that follow its steps. */

import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatStory, HANGING_INDENT, INDENT } from '../../../runner/report/terminal/story.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { ServicesStory } from '../explain/tell-services.ts';
import { formatTrafficStory } from './traffic-story.ts';

/** Like `formatStory`, with a column for each request if the story has them. */
export function formatServicesStory(story: ServicesStory, paint: Paint, wording: Wording): readonly string[] {
  const { isExpected, traffic } = story;
  if (traffic === undefined) return formatStory(story, paint, wording);
  const heading = `failed${isExpected ? ', as the testcase expects' : ''}: ${sanitize(traffic.failure)}`;
  return [INDENT + paint.bad(heading), ...formatTrafficStory(traffic, paint)];
}

const EVIDENCE_TITLES = {
  copies: 'The copies of the write, at its reply and afterwards',
  output: 'What the hosts print meanwhile, one line of each kind',
  exchange: 'The messages that still repeat at the end',
} as const;

export function formatEvidence({ evidence }: Partial<ServicesStory>, paint: Paint): readonly string[] {
  return (['copies', 'output', 'exchange'] as const).flatMap((part) => {
    const lines = (evidence?.[part] ?? []).map((line) => HANGING_INDENT + line);
    return lines.length === 0 ? [] : ['', INDENT + paint.strong(`${EVIDENCE_TITLES[part]}:`), ...lines];
  });
}

export function formatFileCalls({ fileCalls = [] }: Partial<ServicesStory>, paint: Paint): readonly string[] {
  return fileCalls.flatMap(({ title, rows }) => {
    const pad = (text: string, column: 0 | 1): string =>
      text.padEnd(Math.max(...rows.map((row) => row[column].length)));
    const lines = rows.map(([call, subject, fate]) =>
      `${HANGING_INDENT}${pad(call, 0)}  ${pad(subject, 1)}  ${fate}`.trimEnd(),
    );
    return ['', INDENT + paint.strong(`${title}:`), ...lines];
  });
}
