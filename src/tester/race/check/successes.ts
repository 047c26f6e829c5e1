/** Tells by their effects whether two successes do harm where every serial order has only one. */
import { type Row, subtract, type TableChange } from '../../services/traffic/stored-data.ts';
import { matchRuns } from './compare.ts';
import { ignoring, isIgnored, MIN_GIVEN_LENGTH, NEW, normalize } from './normalize.ts';
import { type Response, toResponseTable } from './observation.ts';
import { listSerial, listWhole, type RaceCase } from './question.ts';
import { isSameValue, isTime } from './tokens.ts';

const FLAG = /^(?:t|f|true|false)$/;
const EMPTY = /^(?:f|false|0|)$/;
/** Such an input may be a one-time code, and then a success is itself what is handed out. */
const CODE = /^(?=.*[\dA-Z]{2}|.*\d)[\w-]{4,}$/;

/** Whether the requests send nothing but credentials, and the first of them makes the one in its headers invalid. */
export function endsCredential(given: RaceCase): boolean {
  const changes = listChanges(given);
  const old = changes.flatMap(({ removed }) => removed.flat());
  const onlyRemoves = changes.every(({ added }) => added.length === 0);
  const onlyMarks = changes
    .flatMap((change) => listNewCells(change, given))
    .every(([, value]) => /^[01]$/.test(value ?? '') || FLAG.test(value ?? ''));
  const isEnded = (response: Response | null): boolean => {
    if (response === null || response.inputs.length > 0) return false;
    const { credentials, named, content, cookies } = response;
    const headers = subtract(credentials, named);
    if (headers.length === 0) return false;
    if (holdsCredential(changes.flatMap(listLostCells), headers)) return true;
    const clearsCookie = content.some(
      ([path, name]) =>
        path === 'set-cookie' &&
        cookies.every(([other]) => other !== name) &&
        headers.some((header) => header.includes(`${name}=`)),
    );
    // A claim or a used code may be refused with 403 or a redirect too, but it leaves the session alone.
    if (onlyMarks && (clearsCookie || holdsCredential(old, headers)))
      return isRefusedWith(given, 401, 403, 302, 303, 307);
    const maySendCode = named.some(
      (value) => CODE.test(value) || credentials.includes(value) || old.some(([, other]) => other === value),
    );
    return !maySendCode && (isRefusedWith(given, 401) || (onlyRemoves && isRefusedWith(given, 403)));
  };
  return given.run.responses.every(isEnded) && isHarmless(given);
}

/** Leaves out the scheme of a header and the names of cookies, which are no secrets. */
function holdsCredential(cells: Row, headers: readonly string[]): boolean {
  return headers
    .flatMap((header) => header.replaceAll(/^\w+ |(?:^|; *)[\w.-]+=(?=[^=])/g, ' ').split(/[^\w-]+/))
    .some((word) => word.length >= MIN_GIVEN_LENGTH && contains(cells, word));
}

/**
 * Whether the requests only remove something, or mark it as removed. A claim has the same effect as a soft delete,
 * and using up a code the same as deleting it, so the method must say which is meant.
 */
export function removesOnly(given: RaceCase): boolean {
  return (
    given.run.responses.every((one) => one?.isDelete) &&
    listChanges(given).every(({ added, removed }) => added.length <= removed.length) &&
    isHarmless(given)
  );
}

/** Whether the requests only replace values by ones that both have sent. To fill a column or turn a flag is a claim. */
export function isSameEdit(given: RaceCase): boolean {
  const isFilled = (value: string | null): boolean => !EMPTY.test(value ?? '');
  // No effect tells an edit from a claim that replaces `free` by `taken`, so the method must say so too.
  return (
    given.run.responses.every((one) => one?.isEdit) &&
    storesOnlyInputs(given) &&
    listChanges(given).every((change) =>
      listNewCells(change, given).every(
        ([column, value]) =>
          isFilled(value) && listLostCells(change).some(([other, old]) => other === column && isFilled(old)),
      ),
    ) &&
    !given.run.responses.some((one) => one?.inputs.some((input) => CODE.test(input))) &&
    !listRefusals(given).some((one) => one?.status === 401 || one?.status === 403) &&
    isHarmless(given)
  );
}

function storesOnlyInputs(given: RaceCase): boolean {
  const cells = listChanges(given).flatMap((change) => listNewCells(change, given));
  return (
    cells.length > 0 &&
    cells.every(([, value]) =>
      given.run.responses.every((one) => one?.inputs.some((input) => isSameValue(input, value))),
    ) &&
    listChanges(given).every(({ added, removed }) => added.length === removed.length)
  );
}

/** Returns a value that is used up, and that both responses hand out. In turn only the first request gets it. */
export function findSharedValue(given: RaceCase): string | undefined {
  // If each request has taken a row of its own, all values of those rows are used up.
  const rows = listChanges(given).flatMap((change) =>
    change.removed.length > 1 ? change.removed : [listLostCells(change)],
  );
  const [first = [], second = []] = given.run.responses.map((one) =>
    one ? listHandedOut(one, rows, given) : [],
  );
  return first.find(
    (value) =>
      second.includes(value) &&
      listWhole(given).every(({ order, observe }) =>
        observe().responses.every((one, actor) => contains(one?.content, value) === (actor === order[0])),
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

/** Returns the values of these rows that a response has, and that its request has not asked for. */
function listHandedOut(response: Response, rows: readonly Row[], given: RaceCase): readonly string[] {
  const { content, named } = response;
  const refusals = listRefusals(given);
  // A number that is 0 for the second request counts what was changed.
  const cells = content.filter(
    ([path]) =>
      !refusals.some((one) => one?.content.some(([other, value]) => other === path && value === '0')),
  );
  const values = [...new Set(rows.flat().map(([, value]) => value ?? ''))].filter(
    (value) => value !== '' && !FLAG.test(value) && !isTime(value) && contains(cells, value),
  );
  return listOwnKeys(response, given).some((value) => contains(cells, value))
    ? []
    : values.filter((value) => !named.includes(value));
}

/** Returns the values by which a request names a row that it may show: one that it deletes, edits or only views. */
function listOwnKeys({ isDelete, isSafe, named, inputs }: Response, given: RaceCase): readonly string[] {
  const changes = listChanges(given);
  const isView =
    isSafe && changes.every(({ added, removed }) => added.flat().length >= removed.flat().length);
  if (!isDelete && !isView && !storesOnlyInputs(given)) return [];
  // A slug is no primary key. An earlier segment of the path may name a whole collection.
  const slugs = [subtract(named, inputs).at(-1), ...(isDelete ? inputs : [])];
  return changes
    .flatMap(({ key = [], removed }) =>
      removed.flat().flatMap(([column, value]) => {
        if (value === null || FLAG.test(value)) return [];
        if (slugs.includes(value)) return [value];
        return key.length === 0 || key.includes(column) || column.includes('.') ? value.split(':') : [];
      }),
    )
    .filter((value) => named.includes(value));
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

function isRefusedWith(given: RaceCase, ...statuses: readonly number[]): boolean {
  return listRefusals(given).every((one) => statuses.includes(one?.status ?? 0));
}

/** Leaves out logs, and keys that are set for a moment, as those of a rate limit are. */
function listChanges({ run, rules: { ignored, logs } }: RaceCase): readonly TableChange[] {
  return run.changes.filter(
    ({ name, lifetime, added }) =>
      ![...ignored, ...logs].includes(name) && (lifetime !== 'expires-soon' || added.length === 0),
  );
}

function listLostCells({ added, removed }: TableChange): Row {
  return subtract(removed.flat(), added.flat());
}

/** Leaves out times. */
function listNewCells({ name, added, removed }: TableChange, { rules }: RaceCase): Row {
  return subtract(added.flat(), removed.flat()).filter(
    ([column, value]) => !isTime(value) && !isIgnored(rules.ignored, name, column),
  );
}
