import test from 'ava';
import { createLoader } from '../../../../src/runner/open/load.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { checkChains } from './fork-chains.ts';

test.serial('no chain of forks is refused, and its copied testcase is the same run', (t) =>
  checkChains(t, createLoader(), temporaryFolder(t)),
);
