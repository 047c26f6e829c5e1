import { checkAgreement } from '../../../src/check/trace/agreement.ts';
import { testChecker } from '../../store/checks/checker-cases.ts';
import { atTick, noted } from './trace-events.ts';

const decides = (node: number, matter: string, outcome: string) =>
  noted(node, { kind: 'decided', matter, outcome });

testChecker('agreement', checkAgreement, [
  {
    title: 'nobody decided anything',
    events: [noted(1, { kind: 'said', text: 'x' })],
    expected: 'undecided',
  },
  {
    title: 'several nodes decide alike, and otherwise in other matters',
    events: [decides(1, 'term 1', '1'), decides(2, 'term 1', '1'), decides(2, 'term 2', '2')],
    expected: 'holds',
  },
  {
    title: 'two nodes decide differently, however late',
    events: [decides(1, 'term 1', '1'), atTick(900, decides(2, 'term 1', '2'))],
    expected: { broken: 'two outcomes of one matter' },
  },
  {
    title: 'one node changes its mind',
    events: [decides(1, 'term 1', '1'), decides(1, 'term 1', '2')],
    expected: { broken: 'two outcomes of one matter' },
  },
]);
