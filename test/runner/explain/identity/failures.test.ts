import test from 'ava';
import { InvariantError } from '../../../../src/base/lib/assert.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import { CustomProtocolError } from '../../../../src/systems/sandbox/custom-protocol-error.ts';
import { createScenario } from '../../run/drills.ts';

function throwing(error: Error): Scenario {
  return {
    ...createScenario(),
    get acts(): Scenario['acts'] {
      throw error;
    },
  };
}

test('the fingerprint of a failed assertion has no numbers', (t) => {
  t.like(findFailures(throwing(new InvariantError('host 7 is missing'))), [
    { fingerprint: 'assertion: host # is missing', row: undefined },
  ]);
});

test('the fingerprint of an error of a custom protocol has no numbers', (t) => {
  t.like(findFailures(throwing(new CustomProtocolError('node 2, tick 31: no room'))), [
    { fingerprint: 'protocol: node #, tick #: no room', row: undefined },
  ]);
});

test('any other error is thrown', (t) => {
  t.throws(() => findFailures(throwing(new TypeError('not a function'))), { instanceOf: TypeError });
});
