import { unreachable } from '../../base/lib/assert.ts';
import type { History } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { MISMATCH, verbNames } from '../history/verb.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';
import { TextStates } from './text-states.ts';

/**
 * Creates the sequential specification of one key of a key-value store, for the linearizability search. The
 * state is the `ValueTable` number of the key's value, and starts as `ABSENT`.
 *
 * | successful operation | required state | next state |
 * | --- | --- | --- |
 * | get | the returned value, or absent | unchanged |
 * | put | any | the value |
 * | append | a string, or absent | the string with the value appended |
 * | create | absent | the value |
 * | update | any value | the value |
 * | cas | the expected value | the new value |
 * | refused cas (`MISMATCH`) | not the expected value | unchanged |
 * | delete | any value | absent |
 */
export function createKeySpecification(history: History): Specification {
  const { verb, observed, written } = history;
  const textStates = new TextStates(history);
  return {
    initial: ABSENT,
    writesReplaceState: true,
    stateIsValue: true,
    unreadableState: textStates.unreadableState,
    step(state, id) {
      if (verb[id] === MISMATCH) return observed[id] === state ? IMPOSSIBLE : state;
      const name = verbNames[verb[id] ?? 0] ?? 'get';
      const value = written[id] ?? ABSENT;
      switch (name) {
        case 'get':
        case 'read':
          return observed[id] === state ? state : IMPOSSIBLE;
        case 'put':
        case 'write':
          return value;
        case 'append':
          return textStates.append(history.key[id] ?? 0, state, value);
        case 'create':
          return state === ABSENT ? value : IMPOSSIBLE;
        case 'update':
          return state === ABSENT ? IMPOSSIBLE : value;
        case 'delete':
          return state === ABSENT ? IMPOSSIBLE : ABSENT;
        case 'cas':
          return observed[id] === state ? value : IMPOSSIBLE;
        default:
          return unreachable(name);
      }
    },
  };
}
