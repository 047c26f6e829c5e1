import { must } from '../../../base/lib/assert.ts';
import { joinWithOr } from '../../../base/lib/words.ts';
import {
  type AimedFault,
  CONNECTION_EFFECTS,
  type Effect,
  isProcessEffect,
  POINT_KINDS,
  POSITIONS,
  type PointKind,
  PROCESS_EFFECTS,
} from '../../../sim/acts/aimed-fault.ts';
import type { FaultGenerator } from '../draw/fault-generator.ts';
import { defineCompoundFault } from './compound-fault.ts';

/** In a file, matches every name. */
const ANY = 'any';
const MAX_NTH = 1_000_000;
const MAX_NAME_LENGTH = 1000;
const MESSAGE_EFFECTS = [...CONNECTION_EFFECTS, ...PROCESS_EFFECTS];
const EFFECTS_BY_KIND: Readonly<Record<PointKind, readonly Effect[]>> = {
  request: MESSAGE_EFFECTS,
  reply: MESSAGE_EFFECTS,
  connect: MESSAGE_EFFECTS.filter((effect) => effect !== 'close'),
  lookup: ['fail'],
  sync: PROCESS_EFFECTS,
  rename: PROCESS_EFFECTS,
};

function getKind(aim: object): PointKind {
  return must(
    POINT_KINDS.find((kind) => kind in aim),
    'the kind of an aim',
  );
}

/** Defines the `aim` entry of scenario files. */
export const aim = defineCompoundFault({
  helpText: 'a fault that waits for a message, a connection, a lookup or a sync of services',
  fields: ({ boolean, duration, host, integer, objectWithOneOf, oneOf, optional, required, text, tick }) => {
    const name = text(1, MAX_NAME_LENGTH);
    const filters = {
      client: optional(host, 'host that has opened the connection; any by default'),
      server: optional(host, 'host that it goes to; any by default'),
      nth: optional(integer(1, MAX_NTH), 'which of the matches, counted from `at`', 1),
    };
    const point = objectWithOneOf(filters, {
      request: optional(name, 'how a request begins, without its values, such as POST /orders; or any'),
      reply: optional(name, 'the same, for the reply to such a request'),
      connect: optional(host, 'host that a connection is opened to'),
      lookup: optional(name, 'name that is resolved, or any'),
      sync: optional(host, 'host that writes changed files to its disk'),
      rename: optional(host, 'host that renames a file'),
    });
    return {
      at: optional(tick, 'tick from which matches count', 0),
      aim: required(point, 'what the fault waits for'),
      do: required(
        oneOf([...MESSAGE_EFFECTS, 'fail']),
        'what happens to the connection, a process or the lookup',
      ),
      when: optional(oneOf(POSITIONS), 'where in the message; with before, its write fails', 'instead'),
      host: optional(host, 'host whose process is hit; the server by default'),
      for: optional(duration, 'how long it lasts; for reset and close, how long new connections are refused'),
      optional: optional(boolean, 'whether the run may pass if nothing matches', false),
    };
  },
  check: (entry, reportError) => {
    const kind = getKind(entry.aim);
    const isMessage = kind === 'request' || kind === 'reply';
    if (!EFFECTS_BY_KIND[kind].includes(entry.do))
      reportError(['do'], `${entry.do} does not apply to a ${kind}`, joinWithOr(EFFECTS_BY_KIND[kind]));
    if (entry.do === 'hold' && entry.for === undefined)
      reportError(['do'], 'hold has no length', 'hold together with for');
    if (entry.host !== undefined && !isProcessEffect(entry.do))
      reportError(
        ['host'],
        `${entry.do} hits no process`,
        `host together with ${joinWithOr(PROCESS_EFFECTS)}`,
      );
    if (!isMessage && entry.when !== 'instead' && !(kind === 'sync' && entry.when === 'after'))
      reportError(
        ['when'],
        `a ${kind} has no such position`,
        'when for a request or reply; after for a sync',
      );
    if (!isMessage && entry.aim.server !== undefined)
      reportError(['aim', 'server'], `a ${kind} has no field server`, 'server for a request or reply');
    if ((kind === 'sync' || kind === 'rename') && entry.aim.client !== undefined)
      reportError(['aim', 'client'], `a ${kind} has no client`, 'an aim without client');
  },
  expand: (entry) => {
    const { client, nth, request, reply, lookup, connect, sync, rename } = entry.aim;
    const name = request ?? reply ?? lookup ?? ANY;
    const server = entry.aim.server ?? connect ?? sync ?? rename;
    const aimed: AimedFault = {
      aim: {
        kind: getKind(entry.aim),
        ...(name !== ANY && { name }),
        ...(client && { client }),
        ...(server && { server }),
        nth,
      },
      effect: entry.do,
      position: entry.when,
      ...(entry.host && { host: entry.host }),
      ...(entry.for && { forTicks: entry.for }),
      ...(entry.optional && { isOptional: true }),
    };
    return [{ kind: 'aim', at: entry.at, aimed }];
  },
});

/** The inverse of `expand`, without `at`. */
export function toAimFields(fault: AimedFault): Readonly<Record<string, unknown>> {
  const { kind, name = ANY, client, server, nth } = fault.aim;
  const isNamed = kind === 'request' || kind === 'reply' || kind === 'lookup';
  return {
    aim: {
      [kind]: isNamed ? name : `n${server}`,
      ...(client && { client: `n${client}` }),
      ...(isNamed && server && { server: `n${server}` }),
      ...(nth > 1 && { nth }),
    },
    do: fault.effect,
    ...(fault.position !== 'instead' && { when: fault.position }),
    ...(fault.host && { host: `n${fault.host}` }),
    ...(fault.forTicks && { for: fault.forTicks }),
    ...(fault.isOptional && { optional: true }),
  };
}

/** Generator for swarms: something happens to the connection of one of the next messages. */
export const drawConnectionFault: FaultGenerator = ({ period, atStart, random }) => {
  const effect = random.pick('effect', ['reset', 'reset', 'close', 'close', 'hold', 'drop'] as const);
  const lasts = effect === 'hold' || effect === 'drop' || random.coin('refuses');
  const kind = random.pick('side', ['request', 'reply', 'reply'] as const);
  return [
    {
      entryKind: 'aim',
      ...atStart,
      aim: { [kind]: ANY, nth: random.integer('nth', { min: 1, max: 3 }) },
      do: effect,
      when: random.pick('when', ['instead', ...POSITIONS]),
      ...(lasts && { for: period.until - period.at }),
      optional: true,
    },
  ];
};
