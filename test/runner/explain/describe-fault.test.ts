import test from 'ava';
import { recordRun } from '../../../src/runner/explain/recording.ts';
import { describeFault } from '../../../src/runner/explain/steps/describe-fault.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';

const FAULT_COUNT = 300;

test('describing all link faults of a run reads each act once, not once per event', (t) => {
  const faults = Array.from(
    { length: FAULT_COUNT },
    (_, index) => `  - { at: ${10 + index}, loss: 1%, until: ${11 + index} }`,
  );
  const text = ['title: many faults', 'cluster: { nodes: 3 }', 'end: 400', 'faults:', ...faults].join('\n');
  const scenario = readScenarioFile(text, 'many-faults.yaml').build(1);
  let actReads = 0;
  const acts = new Proxy(scenario.acts, {
    get: (target, name) => {
      if (typeof name === 'string' && /^\d+$/.test(name)) actReads += 1;
      return Reflect.get(target, name) as unknown;
    },
  });
  const descriptions = recordRun(scenario)
    .events.filter(({ kind }) => kind === 'fault-installed')
    .map((event) => describeFault(event, { ...scenario, acts }));
  t.is(descriptions.filter((description) => description?.includes('lost')).length, FAULT_COUNT);
  t.is(actReads, scenario.acts.length);
});
