/** Describes an unfamiliar response as an item of `responses`, so that it matches its like at other keys and times. */

import type { Json } from '../../../base/lib/json.ts';
import { canMissKey, type StatedResponse } from '../../plan/store-api.ts';
import { isInteger, listChanges, listDetails, mayDenyValue, nameMember, TOKEN } from './details.ts';
import type { ResponseCase } from './response-case.ts';
import { isFreeText, isJsonDocument, listJsonMembers, listLines, maskLine } from './response-kind.ts';
import { findJsonField } from './templates.ts';

const MAX_FIELDS = 4;
const MAX_TEXT_LENGTH = 120;
/** The time to match grows steeply with the number of stars. */
const MAX_STARS = 4;

export function listMeanings({
  name,
  isSuccess,
  like,
  value,
  response,
}: ResponseCase): readonly StatedResponse['means'][] {
  if (like) return [like, 'error'];
  // A complete response of success that has nothing but an empty value reports no error.
  const isBare =
    !response.code &&
    !response.mayBeCut &&
    (listJsonMembers(response.body)?.size ?? listLines(response.body).length) <= 1;
  if (isSuccess && value === '' && isBare) return ['ok', 'missing'];
  const needsKey = canMissKey(name);
  return [...(isSuccess ? (['ok'] as const) : []), ...(needsKey ? (['missing'] as const) : []), 'error'];
}

export function suggestPattern(given: ResponseCase): string {
  const { name, response, isSuccess } = given;
  const status =
    isSuccess || response.code === '' ? '' : `, status: ${JSON.stringify(response.code ?? response.status)}`;
  const fields = listTellingFields(given).map(
    ([path, value]) =>
      `${/^[a-z][\w.]*$/i.test(path) ? path : JSON.stringify(path)}: ${JSON.stringify(value)}`,
  );
  const condition =
    fields.length > 0
      ? `json: { ${fields.join(', ')} }`
      : `body: ${JSON.stringify(generalize(chooseText(given), given))}`;
  return `to: ${name}${status}, ${condition}`;
}

/** Keeps the numbers out of a pattern that have only moved on since the baseline, as a term does. A code stays as it is. */
export function withoutDrifts(given: ResponseCase): ResponseCase {
  const { response, learned } = given;
  const usual = Object.values(learned?.details ?? {}).flat();
  const isCode = (name: string): boolean => mayDenyValue({ name, value: '', isDrift: false });
  const names = listChanges(response, usual).flatMap(({ name, value, isDrift }) =>
    isDrift && isInteger(value) && !isCode(name) ? name : [],
  );
  const kept = listDetails(response).filter(({ name }) => !names.includes(name));
  const telling = kept.filter(
    ({ name, value }) => !isInteger(value) || isCode(name) || isTelling(value, given),
  );
  return names.length === 0 || telling.length === 0
    ? given
    : { ...given, changes: telling.map((one) => ({ ...one, isDrift: false })) };
}

/** Returns none unless fields can tell the response from the learned ones. */
function listTellingFields(given: ResponseCase): readonly (readonly [string, Json])[] {
  const { response, operation, changes, acknowledgements, missing } = given;
  const body = response.body.replaceAll(`"${operation.key}"`, '"{key}"');
  const members = isJsonDocument(body) ? [...(listJsonMembers(body) ?? [])] : [];
  const isChanged = (path: string): boolean =>
    changes.some(({ name }) => name.split(' ')[0] === nameMember(path));
  const isUsual = ([path]: readonly [string, Json]): number =>
    Number([...acknowledgements, ...missing].some((kind) => kind.includes(path)));
  const fields = members.flatMap(([path, value]): readonly (readonly [string, Json])[] => {
    if (
      (changes.length > 0 && !isChanged(path)) ||
      findJsonField(response.body, path, operation) === undefined
    )
      return [];
    if (typeof value === 'string') return value === '{key}' ? [] : [[path, generalize(value, given)]];
    if (typeof value === 'number')
      return Number.isSafeInteger(value) && isTelling(`${value}`, given) ? [[path, value]] : [];
    return value === null || typeof value === 'boolean' ? [[path, value]] : [];
  });
  return fields
    .filter(([, value]) => value !== '*')
    .sort((a, b) => isUsual(a) - isUsual(b))
    .slice(0, MAX_FIELDS);
}

/** A client prints its progress too, so the lines before the last new one are left out. A later one may be the result. */
function chooseText({ response, acknowledgements, missing, errors, changes }: ResponseCase): string {
  const lines = isFreeText(response) ? listLines(response.body) : [];
  const usual = [...acknowledgements, ...missing, ...errors].flatMap(listLines);
  const isNew = (line: string): boolean =>
    changes.length === 0
      ? !usual.includes(maskLine(line))
      : changes.some(({ value }) => line.match(TOKEN)?.includes(value));
  const index = lines.findLastIndex(isNew);
  if (index === -1) return response.body.trim();
  return `${index > 0 ? '*' : ''}${lines.slice(index).join('*')}`;
}

function isTelling(number: string, { changes, kind, response, learned }: ResponseCase): boolean {
  if (changes.length > 0) return changes.some(({ value }) => value === number);
  const usual = Object.values(learned?.details ?? {}).flat();
  const wasConstant = (name: string): boolean => usual.some((entry) => entry.startsWith(`${name}=`));
  return (
    listChanges(response, usual).some(({ name, value }) => value === number && wasConstant(name)) ||
    Number(number) <= 0 ||
    number === response.body.trim() ||
    kind.match(TOKEN)?.includes(number) === true
  );
}

function generalize(text: string, given: ResponseCase): string {
  const mask = (token: string): string => {
    if (token === given.operation.key) return '{key}';
    if (isInteger(token)) return isTelling(token, given) ? token : '*';
    if (given.written?.has(token)) return given.name === 'read' ? '{value}' : '*';
    // A longer word may be a secret, which could not be masked any more once a part of it is gone.
    return /^\D{1,4}\d+$/.test(token) ? token.replace(/\d+/, '*') : token.replace(/.*\d.*/, '*');
  };
  const general = text
    .replace(/[a-z]{14}\.[a-z]+/g, '*')
    .slice(0, 2 * MAX_TEXT_LENGTH)
    .replace(TOKEN, mask)
    .replace(/\*(?:\W?\*)+/g, '*');
  const kept = general
    .split('*', MAX_STARS + 1)
    .join('*')
    .slice(0, MAX_TEXT_LENGTH);
  return kept === general && text.length <= 2 * MAX_TEXT_LENGTH
    ? general
    : `${kept.replace(/\{?\w*$|\*$/, '')}*`;
}
