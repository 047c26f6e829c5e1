import type { Json } from '../../../src/base/lib/json.ts';
import type { RandomBelow } from '../small-history.ts';
import type { ObjectRequest, SmallObject } from './small-operations.ts';

/** Creates an object from functions on its state, which `answer` changes. */
export function smallObject<State>(
  state: State,
  object: {
    ask(draw: RandomBelow, serial: number): ObjectRequest;
    answer(state: State, question: ObjectRequest, process: number): { readonly output?: Json } | undefined;
    lie?(draw: RandomBelow, question: ObjectRequest, state: State): Json | undefined;
  },
): SmallObject {
  return {
    chooseRequest: object.ask,
    apply: (question, process) => object.answer(state, question, process),
    chooseWrongResult: (draw, question) => object.lie?.(draw, question, state),
  };
}

/** @param depth how often the owner can acquire the lock; 0 if any client can release it */
export function smallLock(depth: number, owners: 'processes' | 'named' = 'processes'): SmallObject {
  return smallObject(
    { owner: '', count: 0 },
    {
      ask: (draw) => ({
        f: draw(2) === 0 ? 'acquire' : 'release',
        ...(owners === 'named' ? { input: { client: draw(2) } } : {}),
      }),
      answer(lock, { f, input }, process) {
        const asking = JSON.stringify(input ?? process);
        const isOwn = depth === 0 || lock.count === 0 || lock.owner === asking;
        if (!isOwn || (f === 'acquire' ? lock.count >= Math.max(depth, 1) : lock.count === 0))
          return undefined;
        lock.count += f === 'acquire' ? 1 : -1;
        lock.owner = asking;
        return {};
      },
    },
  );
}

/** @param most maximum amount of an add */
export function smallCounter(most: number): SmallObject {
  return smallObject(
    { sum: 0 },
    {
      ask: (draw) => (draw(2) === 0 ? { f: 'read' } : { f: 'add', input: draw(most + 1) }),
      answer(counter, { f, input }) {
        if (f === 'read') return { output: counter.sum };
        counter.sum += Number(input);
        return {};
      },
      lie: (draw, { f }) => (f === 'read' ? draw(6) : undefined),
    },
  );
}

interface Elements {
  /** All elements that a client asked to add. */
  readonly asked: Json[];
  readonly inside: Json[];
}

/** A random element, usually one that a client asked to add. */
function anyElement(draw: RandomBelow, { asked }: Elements): Json {
  return asked[draw(asked.length + 1)] ?? draw(9);
}

export function smallSet(): SmallObject {
  const elements: Elements = { asked: [], inside: [] };
  return smallObject(elements, {
    ask(draw, serial) {
      if (draw(2) === 0) return { f: 'read' };
      const input = draw(12) === 0 ? 1 : serial;
      elements.asked.push(input);
      return { f: 'add', input };
    },
    answer({ inside }, { f, input = null }) {
      if (f === 'read') return { output: [...inside] };
      if (!inside.includes(input)) inside.push(input);
      return {};
    },
    lie(draw, { f }, { asked }) {
      if (f === 'add') return undefined;
      const some = [...new Set(asked)].filter(() => draw(2) > 0);
      return draw(16) === 0 ? [...some, anyElement(draw, elements)] : some;
    },
  });
}

/** @param values number of different values; with `Infinity`, none is enqueued twice */
export function smallQueue(values: number, kinds: readonly string[]): SmallObject {
  const elements: Elements = { asked: [], inside: [] };
  return smallObject(elements, {
    ask(draw, serial) {
      const f = kinds[draw(kinds.length)] ?? 'enqueue';
      if (f !== 'enqueue') return { f };
      const input = values < 9 ? draw(values) + 1 : serial;
      elements.asked.push(input);
      return { f, input };
    },
    answer({ inside }, { f, input = null }) {
      if (f === 'drain') return { output: inside.splice(0) };
      if (f === 'dequeue') return { output: inside.shift() ?? null };
      inside.push(input);
      return {};
    },
    lie(draw, { f }) {
      if (f === 'enqueue') return undefined;
      if (f === 'dequeue') return draw(4) === 0 ? null : anyElement(draw, elements);
      return [1, 2].slice(draw(2)).map(() => anyElement(draw, elements));
    },
  });
}

export function smallBank(): SmallObject {
  return smallObject(
    { a: 2, b: 1 },
    {
      ask: (draw) =>
        draw(3) === 0
          ? { f: 'read' }
          : {
              f: 'transfer',
              input: { ...(draw(2) === 0 ? { from: 'a', to: 'b' } : { from: 'b', to: 'a' }), amount: 1 },
            },
      answer(accounts, { f, input }) {
        if (f === 'read') return { output: { ...accounts } };
        const isFromA = JSON.stringify(input).includes('"from":"a"');
        if ((isFromA ? accounts.a : accounts.b) === 0) return undefined;
        accounts.a += isFromA ? -1 : 1;
        accounts.b += isFromA ? 1 : -1;
        return {};
      },
      lie: (draw, { f }) => (f === 'read' ? { a: draw(4), b: draw(4) - 1 } : undefined),
    },
  );
}

/** @param kinds of operations on registers `x` and `y` */
export function smallRegisters(kinds: readonly string[]): SmallObject {
  const names = ['x', 'y'];
  return smallObject<Record<string, Json>>(
    { x: null, y: null },
    {
      ask(draw) {
        const f = kinds[draw(kinds.length)] ?? 'read';
        const some = names.filter(() => draw(3) > 0);
        if (f === 'write') return { f, input: Object.fromEntries(some.map((name) => [name, draw(3)])) };
        if (f === 'read') return { f, input: some };
        return {
          f,
          input: some.map((name) => (draw(2) === 0 ? ['write', name, draw(3)] : ['read', name, null])),
        };
      },
      answer(registers, { f, input = null }) {
        if (f === 'write') {
          Object.assign(registers, input);
          return {};
        }
        if (f === 'read')
          return { output: Object.fromEntries(pick(input).map((name) => [name, registers[name] ?? null])) };
        const output = pick(input).map((access) => {
          const [verb, name = '', value = null] = access as unknown as readonly string[];
          if (verb === 'write') registers[name] = value;
          return [verb ?? '', name, registers[name] ?? null];
        });
        return { output };
      },
      lie(draw, { f, input = null }) {
        if (f === 'write') return undefined;
        if (f === 'read') return Object.fromEntries(pick(input).map((name) => [name, drawValue(draw)]));
        return pick(input).map((access) => {
          const [verb = '', name = '', value = null] = access as unknown as readonly string[];
          return [verb, name, verb === 'write' ? value : drawValue(draw)];
        });
      },
    },
  );
}

function drawValue(draw: RandomBelow): Json {
  return draw(3) === 0 ? null : draw(3);
}

function pick(input: Json): readonly string[] {
  return input as readonly string[];
}

/** @param absent the result of a read without a value */
export function smallValue(kinds: readonly string[], absent: Json): SmallObject {
  return smallObject<{ held: Json }>(
    { held: absent },
    {
      ask(draw) {
        const f = kinds[draw(kinds.length)] ?? 'read';
        if (f === 'read' || f === 'get') return { f };
        const values = f === 'append' || f === 'put' ? ['', 'a', 'b'] : [1, 2, 3];
        const value = values[draw(3)] ?? null;
        return { f, input: f === 'cas' ? [draw(3) + 1, value] : value };
      },
      answer(register, { f, input = null }) {
        if (f === 'read' || f === 'get') return { output: register.held };
        if (f === 'cas') {
          const [from, to = null] = input as readonly Json[];
          if (from !== register.held) return undefined;
          register.held = to;
        } else register.held = f === 'append' ? `${register.held}${input}` : input;
        return {};
      },
      lie(draw, { f }) {
        if (f === 'get') return ['', 'a', 'b', 'ab'][draw(4)];
        return f === 'read' ? draw(4) : undefined;
      },
    },
  );
}
