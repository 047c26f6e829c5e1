import { openLoader, type Product } from '../cli/product.ts';
import type { SolutionWorker } from './grade/solution-tasks.ts';

/** Solutions of the course: as `--protocol`, in `grade`, and in a debugger. */
export const COURSE: Product = {
  loadParts: async () => (await import('./solution-testcase.ts')).COURSE_PARTS,
  jobs: {
    solutions: async (_, { loader }): Promise<Pick<SolutionWorker, 'run'>> => {
      const { runSolutionTask } = await import('./grade/solution-tasks.ts');
      return { run: async (task, onRun) => runSolutionTask(task, loader, onRun) };
    },
  },
  run: async (flags, products) =>
    flags.debug === undefined
      ? undefined
      : (await import('./debug-solution.ts')).debugSolution(flags, await openLoader(products)),
  grade: async (flags, loader) => (await import('./grade/grade-command.ts')).gradeIfSolution(flags, loader),
};
