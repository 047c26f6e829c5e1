import { formatScenarioTypes } from '../api/pack/scenario-types.ts';
import { TESTER_FIELDS } from '../tester/scenario/file/tester-fields.ts';

process.stdout.write(
  formatScenarioTypes({
    added: TESTER_FIELDS,
  }),
);
