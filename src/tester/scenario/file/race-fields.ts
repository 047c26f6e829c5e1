/** The field `race`. */
import { boolean, duration, integer, oneOf, text, tick } from '../../../scenario/fields/scalars.ts';
import {
  choice,
  isMap,
  listOf,
  objectOf,
  optional,
  required,
} from '../../../scenario/fields/schema-builders.ts';

const position = integer(0, 1_000_000);
const host = integer(1, 1_000_000);
const statement = required(position, 'position of the statement in the run, from 0');
const unsent = optional(boolean, 'whether this happens before the statement reaches its server');
const operations = listOf(text(1, 1000), 'a list of operations');
const ms = required(duration, 'time limit');

const STEPS = {
  start: objectOf({ start: required(position, 'actor that sends its request') }),
  hold: objectOf({ hold: required(position, 'actor from which a reply is held back'), statement, unsent }),
  release: objectOf({ release: required(position, 'actor that gets its reply') }),
  wait: objectOf({ wait: required(position, 'actor that runs to its end'), ms }),
  gather: objectOf({
    gather: required(listOf(text(1, 5000), 'a list of statements'), 'statements that arrive together'),
    ms,
  }),
  kill: objectOf({ kill: required(position, 'actor whose process is killed'), statement, unsent }),
  stop: objectOf({ stop: required(host, 'number of the host that stops for good') }),
  until: objectOf({ until: required(tick, 'time since the first step up to which the run goes on') }),
  restart: objectOf({ restart: required(host, 'number of the host that restarts') }),
  retry: objectOf({ retry: required(position, 'actor that repeats its request unless it has succeeded') }),
  settle: objectOf({ settle: required(oneOf(['short', 'long']), 'how long the application must be quiet') }),
};

const step = choice(
  `a step: ${Object.keys(STEPS).join(', ')}`,
  Object.values(STEPS),
  (input) => Object.entries(STEPS).find(([verb]) => isMap(input) && verb in input)?.[1] ?? STEPS.start,
);

const startState = objectOf({
  before: required(position, 'position of the request up to which the flow is played, from 0'),
  repeats: optional(integer(0, 100), 'how often that request is then sent'),
  copiedHost: optional(host, 'number of a host that gets a copy'),
});

const actor = objectOf({
  request: required(position, 'position in the flow, from 0'),
  field: optional(text(1, 1000), 'text fields that are changed, with commas between them'),
  variant: optional(integer(1, 35), 'which change they get'),
  job: optional(text(1, 100), 'ID of the job that follows the request, and acts in its place'),
  idleMs: optional(duration, 'time within which that job comes'),
  elsewhere: optional(boolean, 'whether it goes to another host than the first actor'),
});

const schedule = objectOf({
  strategy: required(text(1, 100), 'kind of trial'),
  from: required(startState, 'state from which the run starts'),
  actors: required(listOf(actor, 'a list of actors', 1), 'requests that take part, numbered from 0'),
  steps: required(listOf(step, 'a list of steps', 1), 'what happens, in order'),
  harmless: optional(position, 'number of statements after which holding did no harm'),
});

export const raceField = objectOf({
  idle: optional(duration, 'time to let pass after the flow, for jobs on a timer; default: 65 s'),
  repeated: optional(operations, 'operations that may be delivered twice, and must take effect once'),
  unordered: optional(operations, 'operations that may arrive in either order'),
  openapi: optional(text(1, 1000), 'file of the OpenAPI description, or its URL in the simulation'),
  route: optional(text(1, 1000), 'route of the request that is held or cut off, such as POST /carts/?/items'),
  declaredRoute: optional(
    text(1, 1000),
    'that route with ? for each parameter, as the key of a finding has it',
  ),
  beside: optional(text(1, 1000), 'only race it with requests of this route'),
  crash: optional(boolean, 'only cut it off'),
  accepted: optional(
    listOf(text(1, 1000), 'a list of lines'),
    'more lines like those of orrery-accepted.txt',
  ),
  schedule: optional(schedule, 'run of a finding, which is tried before the search'),
});
