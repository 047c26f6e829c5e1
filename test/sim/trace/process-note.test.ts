import test from 'ava';
import { STORE_TRACE_FORMAT } from '../../../src/store/format/trace-format.ts';

const { hashNote, noteToJson } = STORE_TRACE_FORMAT;
const threw = (path) => ({ kind: 'process-threw', message: 'no', panic: [`no (${path}:1)`] });

test('the digest of an error does not depend on the path of its source file', (t) => {
  t.is(hashNote(threw('a.js')), hashNote(threw('../a.js')));
});

test('in the trace, a note about a process has the kind said and the field event', (t) => {
  t.like(noteToJson(threw('a.js')), { kind: 'said', text: 'throws no', event: { kind: 'process-threw' } });
});
