import test from 'ava';
import { NOTHING_LEARNED } from '../../../../src/tester/plan/baseline.ts';
import { readResponse } from '../../../../src/tester/services/responses/interpret.ts';
import { getKind } from '../../../../src/tester/services/responses/response-kind.ts';

const VALUE = 'abcdefghijklmn';
const toResponse = (body: string) => ({ status: 200, code: '', body });

for (const [learned, accepted, refused] of [
  [
    'OK',
    ['OK (2 of 3)', 'error: not the leader\nOK'],
    ['committed: false', 'stored=false', 'Put did not succeed', 'None', '', 'OK\nerror'],
  ],
  ['{"reply":"OK"}', [], ['{"reply":"not leader"}', '{}']],
  ['{"done":true,"term":1}', ['{"done":true,"term":7}'], ['{"done":false,"term":1}']],
  ['replicated to 3 of 3', ['replicated to 2 of 3'], ['replicated to 0 of 3']],
])
  test(`with the acknowledgement ${learned}, no refusal counts as one`, (t) => {
    const put = { kind: 'put', key: 'k1', value: VALUE };
    const responses = { ...NOTHING_LEARNED, acknowledgements: [getKind(toResponse(learned), put)] };
    t.deepEqual(
      [learned, ...accepted, ...refused].filter(
        (body) => readResponse({}, put, toResponse(body), { learned: responses }).answer,
      ),
      [learned, ...accepted],
    );
  });

for (const [place, missing, body, result] of [
  ['VALUE {value}', 'NONE', 'VALUE', ''],
  ['VALUE {value}', 'NONE', `VALUE ${VALUE} X`, `${VALUE} X`],
  ['Got: {value}', 'Got: NONE', 'Got: Warming up', undefined],
  ['{value}', '(nil)', 'retrying...\n(nil)', 'not-found'],
  ['{value}', '(nil)', `reconnecting...\n${VALUE}`, VALUE],
  ['{value}', '(nil)', 'loading', undefined],
])
  test(`with values at ${place}, ${JSON.stringify(body)} reads as ${JSON.stringify(result)}`, (t) => {
    const responses = { ...NOTHING_LEARNED, values: [place], missing: [missing], acknowledgements: ['OK'] };
    const { answer } = readResponse({}, { kind: 'read', key: 'k1' }, toResponse(body), {
      learned: responses,
    });
    t.is(answer?.value ?? answer?.reason, result);
  });
