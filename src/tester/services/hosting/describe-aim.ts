import { cut } from '../../../base/lib/readable-text.ts';
import type { Aim, AimedFault, Effect, Position } from '../../../sim/acts/aimed-fault.ts';

type NameHost = (host: number) => string;
type Place = Omit<Aim, 'nth'>;

const MAX_NAME_LENGTH = 80;
const PREPOSITIONS: Readonly<Record<Position, string>> = {
  before: 'before',
  instead: 'in place of',
  inside: 'inside',
  after: 'after',
};

/** Such as `the reply to "SET lock" from redis1 to app1`. */
export function describePlace({ kind, name = '', client, server }: Place, nameHost: NameHost): string {
  const label = (word: string, host: number | undefined): string =>
    host === undefined ? '' : ` ${word} ${nameHost(host)}`;
  // The messages of an unknown protocol all have this shape.
  const quoted = name === '' || name === 'bytes' ? '' : ` "${cut(name, MAX_NAME_LENGTH)}"`;
  switch (kind) {
    case 'request':
      return `${quoted ? `the request${quoted}` : 'a request'}${label('from', client)}${label('to', server)}`;
    case 'reply':
      return `${quoted ? `the reply to${quoted}` : 'a reply'}${label('from', server)}${label('to', client)}`;
    case 'connect':
      return `an attempt to connect${label('from', client)}${label('to', server)}`;
    case 'lookup':
      return `a lookup${quoted && ` of${quoted}`}${label('by', client)}`;
    default:
      return `a ${kind}${label('on', server)}`;
  }
}

/** Says what a fault does at a place: `the connection is reset in place of the reply to "GET /"`. */
export function describeAimedFault(fault: AimedFault, place: Place, nameHost: NameHost): string {
  const { effect, position, forTicks, host = place.server } = fault;
  const target = describePlace(place, nameHost);
  const isMessage = place.kind === 'request' || place.kind === 'reply';
  const where = `${isMessage || position === 'after' ? PREPOSITIONS[position] : 'at'} ${target}`;
  const length = forTicks === undefined ? '' : ` for ${forTicks} ms`;
  const refusal = length && `, and new ones are refused${length}`;
  const name = host === undefined ? 'the server' : nameHost(host);
  const restart = forTicks === undefined ? '' : `, and restarts ${forTicks} ms later`;
  const sentences: Readonly<Record<Effect, string>> = {
    reset: `${isMessage ? `the connection is reset ${where}` : `${target} is refused`}${refusal}`,
    close: `the connection is closed ${where}${refusal}`,
    drop: `the connection falls silent ${where}${length && `, and is reset ${forTicks} ms later`}`,
    hold: `${position === 'inside' ? 'the rest of ' : position === 'after' ? 'what follows ' : ''}${target} is held${length}`,
    fail: `${target} fails${length && `, and so do others${length}`}`,
    kill: `${name} is killed ${where}${restart}`,
    term: `${name} gets SIGTERM ${where}${restart}`,
    pause: `${name} is paused${length} ${where}`,
    crash: `${name} loses power ${where}${restart}`,
  };
  return sentences[effect];
}
