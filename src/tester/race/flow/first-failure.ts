/** Says where a flow has got stuck, in a form that the owner can correct. */

import { MASK } from '../../../base/os/masker.ts';
import { maskText } from '../../../base/os/secrets.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import { nameOperation } from './description.ts';
import type { Draft } from './draft.ts';
import { collectHeaders } from './encode-request.ts';
import type { GeneratedFlow } from './generate-flow.ts';
import { formatRefusal } from './script.ts';
import { IMAGE, type Reference, type Step, toPlain } from './step.ts';
import { isDenied } from './try-operation.ts';

/** Returns its lines, and the refusals that do not follow from it. */
export function explainFirstFailure(
  { firstFailure, missed, steps, hasLogin }: GeneratedFlow,
  url: URL,
): { readonly lines: readonly string[]; readonly others: Draft['refusals'] } {
  const first = firstFailure?.step?.operation;
  if (firstFailure?.step === undefined || first === undefined) return { lines: [], others: missed };
  const rest = [...missed].filter(([operation]) => operation !== first);
  const others = rest.filter(
    ([{ path }, refusal]) =>
      !(
        (!hasLogin && isDenied(refusal)) ||
        (refusal.status >= 400 && path.startsWith(first.path.replace(/\/?$/, '/{')))
      ),
  );
  const lines = [
    `The first step that fails is ${formatRefusal(nameOperation(first), firstFailure)}`,
    `  ${sanitize(formatCurl(firstFailure.step, steps, url))}`,
    ...(firstFailure.status === 429 ? ['  That is a rate limit. Raise it in the scenario.'] : []),
    ...(firstFailure.status >= 500
      ? ['  The request may be right, if the scenario lacks a migration or a variable.']
      : []),
    ...(rest.length > others.length
      ? [`  It probably explains ${rest.length - others.length} more of the refusals.`]
      : []),
  ];
  return { lines, others: new Map(others) };
}

function formatCurl(
  { user, method, target, headers, body, encoding }: Step,
  steps: readonly Step[],
  url: URL,
): string {
  const resolve = ({ step, value }: Reference): unknown => (step.expression && !step.given ? MASK : value);
  const fields = body === undefined ? undefined : toPlain(body, resolve);
  const formatField = (value: unknown): string =>
    value === IMAGE ? '@image.png' : typeof value === 'object' ? JSON.stringify(value) : `${value}`;
  return [
    ...['curl', '-fsS', '-X', method, url.origin + target.map((part) => toPlain(part, resolve)).join('')],
    ...[...collectHeaders(steps.filter((step) => step.user === user)).keys()].flatMap((name) => [
      '-H',
      `${name}: ${MASK}`,
    ]),
    ...[...(headers ?? [])].flatMap(([name, value]) => ['-H', `${name}: ${toPlain(value, resolve)}`]),
    ...(fields !== undefined && encoding === 'json'
      ? ['--json', JSON.stringify(fields)]
      : Object.entries(fields ?? {}).flatMap(([name, value]) => [
          encoding === 'form' ? '--data-urlencode' : '-F',
          `${name}=${formatField(value)}`,
        ])),
  ]
    .map((word) => quoteWord(maskText(word)))
    .join(' ');
}
