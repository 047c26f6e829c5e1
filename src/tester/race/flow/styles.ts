/** Turns a parameter, or a field of a form, into pairs of a name and a plain value. Source: OpenAPI 3.1, "Style Examples". */
import type { Field, Style } from './description.ts';
import { toPlain, type Value, type Values } from './step.ts';

export function applyStyles(values: Values, fields: readonly Field[]): Values {
  return new Map(
    [...values].flatMap(([name, value]) =>
      toPairs(name, value, fields.find((field) => field.name === name)?.style),
    ),
  );
}

/** A list has at most one item, and so needs no separator. */
function toPairs(name: string, value: Value, style: Style = 'deep'): readonly (readonly [string, Value])[] {
  if (style === 'json') return [[name, JSON.stringify(toPlain(value))]];
  if (Array.isArray(value))
    return value.flatMap((item) =>
      toPairs(style === 'deep' && item instanceof Map ? `${name}[0]` : name, item, style),
    );
  if (!(value instanceof Map)) return [[name, value]];
  if (typeof style === 'string')
    return [...value].flatMap(([key, member]) => toPairs(style === 'deep' ? `${name}[${key}]` : key, member));
  return [
    [
      name,
      [...value].map(([key, member]) => `${key}${style.afterKey}${toPlain(member)}`).join(style.separator),
    ],
  ];
}
