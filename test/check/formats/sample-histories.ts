/** The same writes in each format of histories. */

const listOperations = (values: readonly string[]) =>
  values.map((value, index) => ({
    client: index % 3,
    op: 'put',
    key: 'x',
    start: 2 * index,
    end: 2 * index + 1,
    value,
  }));
const listEvents = (values: readonly string[]) =>
  values.flatMap((value, index) =>
    ['invoke', 'ok'].map((type) => ({ type, process: index % 3, f: 'write', value })),
  );
const listMaps = (values: readonly string[]): readonly string[] =>
  listEvents(values).map(
    ({ type, process, value }) =>
      `{:type :${type}, :process ${process}, :f :write, :value ${JSON.stringify(value)}}`,
  );
const toLines = (lines: readonly string[]): string => `${lines.join('\n')}\n`;
const toCell = (value: unknown): string =>
  /[,"\n]|^$/.test(`${value}`) ? `"${`${value}`.replaceAll('"', '""')}"` : `${value}`;
const toCsv = (records: readonly object[]): string =>
  toLines(
    [Object.keys(records[0] ?? {}), ...records.map(Object.values)].map((row) => row.map(toCell).join()),
  );

export const HISTORY_FORMATS: Readonly<Record<string, (values: readonly string[]) => string>> = {
  'JSON Lines': (values) => toLines(listEvents(values).map((event) => JSON.stringify(event))),
  'JSON Lines of operations': (values) => toLines(listOperations(values).map((one) => JSON.stringify(one))),
  'a JSON array on one line': (values) => JSON.stringify(listOperations(values)),
  'an indented JSON array': (values) => JSON.stringify(listEvents(values), undefined, 1),
  'a JSON document': (values) => JSON.stringify({ history: listEvents(values) }),
  EDN: (values) => toLines(listMaps(values)),
  'an EDN vector on one line': (values) => `[${listMaps(values).join(' ')}]`,
  'CSV of events': (values) => toCsv(listEvents(values)),
  'CSV of operations': (values) => toCsv(listOperations(values)),
  'a Jepsen log': (values) =>
    toLines(
      listEvents(values).map(
        ({ type, process, value }) => `${process}\t:${type}\t:write\t${JSON.stringify(value)}`,
      ),
    ),
  'a log of records': (values) => toLines(listMaps(values).map((map) => `INFO worker - ${map}`)),
};
