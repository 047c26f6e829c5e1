import { checkAlways } from '../../../src/check/trace/always.ts';
import { testChecker } from '../../store/checks/checker-cases.ts';
import { noted } from './trace-events.ts';

const passedAssertion = noted(1, { kind: 'claim-held', claim: 'one is one' });
const failedAssertion = noted(2, { kind: 'claim-failed', claim: 'one is two', place: 'shop.js:1:2' });

testChecker('always', checkAlways, [
  {
    title: 'no node came by a claim',
    events: [noted(1, { kind: 'said', text: 'x' })],
    expected: 'undecided',
  },
  { title: 'a node came by a claim, and it was so', events: [passedAssertion], expected: 'holds' },
  {
    title: 'a claim was not so, whatever others were',
    events: [passedAssertion, failedAssertion],
    expected: { broken: 'one is two' },
  },
]);
