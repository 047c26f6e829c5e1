import test from 'ava';
import { formatScenarioHelp, scenarioJsonSchema } from '../../../src/runner/open/parse/scenario-help.ts';
import { TESTER_FIELDS } from '../../../src/tester/scenario/file/tester-fields.ts';

test('the help and the JSON Schema have the fields of services, and require none', (t) => {
  const help = formatScenarioHelp(TESTER_FIELDS);
  t.regex(help, /^services: servers, each on its own hosts/m);
  t.notRegex(help, /undefined|\[object/);
  const schema = JSON.parse(JSON.stringify(scenarioJsonSchema(TESTER_FIELDS)));
  t.truthy(schema.properties.services);
  t.falsy(schema.required);
});
