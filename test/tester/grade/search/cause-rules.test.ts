import test from 'ava';
import { nameCause } from '../../../../src/tester/grade/search/cause-rules.ts';

for (const [cause, evidence] of [
  ['stranded', { isStranded: true, harm: 'clock', wasFull: true }],
  ['clock', { harm: 'clock', fate: 'running' }],
  ['lost-disk', { harm: 'lost-disk', isWiped: true }],
  ['memory', { isWiped: true, fate: 'in-memory', wasFull: true }],
  ['unsynced', { fate: 'partly-synced', files: 'unsynced', wasFull: true }],
  ['partly-synced', { fate: 'unsynced', files: 'partly-synced' }],
  ['file-lost', { fate: 'unreplicated', files: 'dropped', wasFull: true }],
  ['full', { fate: 'running', wasFull: true }],
  ['dropped', { wasMissed: true, isWiped: true }],
  ['removed', { fate: 'unreplicated', files: 'removed' }],
  ['unrestored', { fate: 'written', files: 'kept' }],
  ['unreplicated', { fate: 'running-alone' }],
  ['unwritten', { fate: 'some-in-memory' }],
  ['undeleted', { fate: 'undeleted' }],
  ['lost', { wasMissed: true, lags: true }],
])
  test(`a loss with ${JSON.stringify(evidence)} has the cause ${cause}`, (t) => {
    t.is(nameCause('acknowledged-writes', evidence), cause);
  });
