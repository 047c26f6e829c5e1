import test from 'ava';
import { PauseDetector } from '../../../../src/cluster/server/runtime/pause-detector.ts';

test('a pause of the process is reported for a second after it', (t) => {
  const detector = new PauseDetector(0);
  const reported = [100, 500, 5_000, 5_100, 5_600, 6_050].map((now) => detector.check(now));
  t.deepEqual(reported, [false, false, true, true, true, false]);
});
