import { startTraced } from './record-program.ts';
import { traced } from './traced.ts';

const MS = 1e6;

traced(
  'programs that begin at once do the same as those that start one after the other',
  'cat --version',
  (t) => {
    const start = () => ['one', 'two', 'three'].map((word) => startTraced(['sh', '-c', `echo ${word}; cat`]));
    const [early, late] = [start(), start()];
    for (const program of early) program.startStep(0);
    const play = (programs: typeof early) =>
      programs.toReversed().map((program, nth) => {
        // The first answers of one that has begun may be there already, all at once.
        const steps = [program.run(0)];
        program.write(`line ${nth}`);
        steps.push(program.run(MS));
        program.kill();
        return steps;
      });
    const played = play(early);
    t.deepEqual(
      played.map(([first, second]) => [first?.lines, second?.lines]),
      [
        [['three'], ['line 0']],
        [['two'], ['line 1']],
        [['one'], ['line 2']],
      ],
    );
    t.deepEqual(played, play(late));
  },
);

traced(
  'a program that has begun and is ended before anybody asks leaves no trouble',
  'cat --version',
  (t) => {
    const program = startTraced(['cat']);
    program.startStep(0);
    program.kill();
    t.is(program.run(MS).ended, 'killed');
  },
);
