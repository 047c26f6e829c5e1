import { traced } from '../tracer/traced.ts';
import { compileInto, createFiles, runIn } from './run-command.ts';

traced(
  'timers end with their process, and timer files, signal files and abstract names when they are closed',
  'cc --version',
  async (t) => {
    const folder = createFiles(t, {});
    compileInto(folder, 'owners');
    t.deepEqual((await runIn(folder, { services: { app: { command: './owners' } } })).lines, ['done']);
  },
);
