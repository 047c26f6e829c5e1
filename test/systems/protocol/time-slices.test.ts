import test from 'ava';
import { playUntilOverOrHung } from '../../../src/systems/protocol/time-limit.ts';

function listAskedTicks(isSliceOver) {
  const [asked, world] = [[], { now: 0, hosts: [], hosting: { progress: { steps: 0 } } }];
  const playTick = () => {
    world.now += 1;
    world.hosting.progress.steps += 1;
  };
  const runWithTimeLimit = (play) => {
    play(() => isSliceOver);
    return true;
  };
  playUntilOverOrHung({ simulation: { world }, program: { runWithTimeLimit }, seed: 1, playTick }, () => {
    asked.push(world.now);
    return world.now === 3;
  });
  return asked;
}

test('the speed of the machine does not change how often a run is asked whether it is over', (t) => {
  t.deepEqual(listAskedTicks(true), listAskedTicks(false));
});
