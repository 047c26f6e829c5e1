import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { playSimulation } from '../../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../../src/runner/run/trace.ts';

/** Runs a scenario, and returns the epochs of n1, such as `1,2,3 to 1,2,3,4`. */
export function listAdoptedEpochs(text: string, seed?: number): readonly string[] {
  const epochs: string[] = [];
  const recorder = createRecorder({
    onEvent: (event) => {
      if (event.kind !== 'noted' || event.node !== 1 || event.note.kind !== 'epoch-adopted') return;
      const { owners, target } = event.note;
      epochs.push(target === undefined ? owners.join() : `${owners.join()} to ${target.join()}`);
    },
  });
  playSimulation(readScenarioFile(text, 't.yaml').build(seed), recorder);
  return epochs;
}
