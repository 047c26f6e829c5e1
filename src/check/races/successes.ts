/** Tells by their effects whether two successes do harm where every serial order has only one. */
import { type Row, subtract, type TableChange } from '../../base/model/stored-data.ts';
import { matchRuns } from './compare.ts';
import { ignoring, isIgnored, MIN_GIVEN_LENGTH, NEW, normalize } from './normalize.ts';
import { type Response, toResponseTable } from './observation.ts';
import { listSerial, listWhole, type RaceCase } from './question.ts';
import { isSameValue, isTime } from './tokens.ts';

const FLAG = /^(?:t|f|true|false)$/;
/** Such an input may be a one-time code, and then a success is itself what is handed out. */
const CODE = /^(?=.*[\dA-Z]{2}|.*\d)[\w-]{4,}$/;

/** Whether the requests send nothing but a credential, which the first of them makes invalid. */
export function endsCredential(given: RaceCase): boolean {
  return (
    given.run.responses.every((one) => one && one.credentials.length > 0 && one.inputs.length === 0) &&
    listRefusals(given).every((one) => one?.status === 401) &&
    isHarmless(given)
  );
}

/** Whether the requests only remove something. If it is then not found, they may also mark it, or update other rows. */
export function removesOnly(given: RaceCase): boolean {
  const changes = listChanges(given);
  const responses = given.run.responses.filter((one) => one !== null);
  const values = changes.flatMap((change) => listNewCells(change, given)).map(([, value]) => value);
  const shrinks = changes.some(({ added, removed }) => added.flat().length < removed.flat().length);
  const isMarked = values.every((value) => value === null || value === '1' || FLAG.test(value));
  const inputs = responses.flatMap((one) => one.inputs);
  const isRemoval = listRefusals(given).every((one) => one?.status === 404)
    ? (shrinks || isMarked) && !inputs.some((input) => CODE.test(input))
    : shrinks && values.length === 0 && inputs.length === 0;
  // What is removed by reading it is handed out, unless it is the reader's own session.
  const isRead = responses.some(({ isSafe, status }) => isSafe && status === 200);
  return (
    isRemoval &&
    !isRead &&
    changes.every(({ added, removed }) => added.length <= removed.length) &&
    isHarmless(given)
  );
}

/** Whether the requests only replace values by ones that both have sent. To fill an empty column is to claim it. */
export function isSameEdit(given: RaceCase): boolean {
  const isSent = (value: string | null): boolean =>
    given.run.responses.every((one) => one?.inputs.some((input) => isSameValue(input, value)));
  const edits = listChanges(given).flatMap((change) =>
    listNewCells(change, given).map(
      ([column, value]) =>
        isSent(value) && change.removed.flat().some(([other, old]) => other === column && old),
    ),
  );
  return (
    edits.length > 0 &&
    edits.every(Boolean) &&
    listChanges(given).every(({ added, removed }) => added.length === removed.length) &&
    isHarmless(given)
  );
}

/** Returns a value of a changed row that both responses hand out, and only one in every serial order. */
export function findSharedValue(given: RaceCase): string | undefined {
  const rows = listChanges(given).flatMap(({ removed }) => removed);
  const [first = [], second = []] = given.run.responses.map((one) =>
    one ? listHandedOut(one, rows, given) : [],
  );
  return first.find(
    (value) =>
      second.includes(value) &&
      listSerial(given).every(
        ({ responses }) => responses.filter((one) => contains(one?.content, value)).length === 1,
      ),
  );
}

/** Whether both want the same data, and at least one gets nothing that a refused request does not get. */
function isHarmless(given: RaceCase): boolean {
  const { run, rules } = given;
  const refusals = listRefusals(given);
  const read = run.statements.flatMap(({ result, isBackground, aggregate }) =>
    isBackground || aggregate || !result?.columns ? [] : (result.rows ?? []),
  );
  const rows = [
    ...listChanges(given).flatMap(({ removed }) => removed),
    ...read.map((row): Row => row.map((value) => ['', value])),
  ];
  const listGenerated = (response: Response | undefined): readonly string[] =>
    response === undefined
      ? []
      : [
          ...response.cookies.map(([name]) => name),
          ...normalize([[toResponseTable(response)]], rules, Infinity)
            .flat()
            .flatMap(({ cells }) => cells.flatMap(([path, value]) => (value?.includes(NEW) ? [path] : []))),
        ];
  const getsSomething = (response: Response | null): boolean =>
    response !== null &&
    (listHandedOut(response, rows, given).length > 0 ||
      subtract(listGenerated(response), refusals.flatMap(listGenerated)).length > 0);
  return (
    !run.responses.every(getsSomething) &&
    listSerial(given).every(
      (other) => matchRuns(run, [other], ignoring(rules, ...rules.logs)) !== 'different',
    )
  );
}

/** Returns the values of these rows in a response, unless that shows a row whose key its request has named. */
function listHandedOut(
  { content, named }: Response,
  rows: readonly Row[],
  given: RaceCase,
): readonly string[] {
  const refusals = listRefusals(given);
  const keys = listChanges(given).flatMap(({ key = [], removed }) =>
    removed
      .flat()
      .flatMap(([column, value]) =>
        key.length === 0 || key.includes(column) || column.includes('.') ? (value?.split(':') ?? []) : [],
      ),
  );
  // A number that is 0 for the second request counts what was changed.
  const cells = content.filter(
    ([path]) =>
      !refusals.some((one) => one?.content.some(([other, value]) => other === path && value === '0')),
  );
  const values = [...new Set(rows.flat().map(([, value]) => value ?? ''))].filter(
    (value) => value !== '' && !FLAG.test(value) && !isTime(value) && contains(cells, value),
  );

  return named.some((value) => keys.includes(value) && contains(cells, value))
    ? []
    : values.filter((value) => !named.includes(value));
}

function contains(content: Row | undefined, value: string): boolean {
  return (
    content?.some(
      ([, text]) => text === value || (value.length >= MIN_GIVEN_LENGTH && text?.includes(value)),
    ) === true
  );
}

/** Returns the response to the last request of each serial order. */
function listRefusals(given: RaceCase): readonly (Response | undefined)[] {
  return listWhole(given).map(({ order, observe }) => observe().responses[order.at(-1) ?? 0] ?? undefined);
}

/** Leaves out logs, and keys that are set for a moment, as those of a rate limit are. */
function listChanges({ run, rules: { ignored, logs } }: RaceCase): readonly TableChange[] {
  return run.changes.filter(
    ({ name, lifetime, added }) =>
      ![...ignored, ...logs].includes(name) && (lifetime !== 'expires-soon' || added.length === 0),
  );
}

/** Leaves out times. */
function listNewCells({ name, added, removed }: TableChange, { rules }: RaceCase): Row {
  return subtract(added.flat(), removed.flat()).filter(
    ([column, value]) => !isTime(value) && !isIgnored(rules.ignored, name, column),
  );
}
