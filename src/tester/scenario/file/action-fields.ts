/** The schema of a service's `actions` and `state`. Its output is valid input. */

import * as v from 'valibot';
import { actionName, boolean, integer, text, trueFlag } from '../../../scenario/fields/scalars.ts';
import {
  choice,
  objectOf,
  optional,
  recordOf,
  valueOrObject,
} from '../../../scenario/fields/schema-builders.ts';

const command = text(1, 10_000);
const steps = objectOf({
  stopped: optional(
    choice('a command, or true', [command, trueFlag], (input) => (input === true ? trueFlag : command)),
    'command to run between SIGTERM and a new start of the server; true only restarts it',
  ),
  run: optional(command, 'command to run while the server is up'),
  call: optional(text(1, 100), 'function of the adapter to call while the server is up'),
  ready: optional(command, 'command that succeeds once the host has caught up, or has handed over its data'),
  careful: optional(boolean, 'with false, stop the host even if faults or earlier actions hide other copies'),
});
const runOnly = v.pipe(
  command,
  v.transform((run) => ({ run })),
);

export const actionFields = {
  actions: optional(
    recordOf(
      valueOrObject('a command, or { stopped, run, call, ready }', runOnly, steps),
      'actions by name',
      actionName,
    ),
    'what an operator does to a host; join and leave change the members',
  ),
  state: optional(command, 'command that prints what this host holds; in the end all must print the same'),
  standby: optional(integer(1, 1000), 'how many of the hosts start only when the action join adds them'),
};
