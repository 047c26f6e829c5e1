import { afterLoad, beforeCall } from '../patch.ts';
import { reportSchema } from '../watch.ts';

/** What `describe` of a schema returns. */
interface Described {
  readonly type: string;
  readonly keys?: Readonly<Record<string, Described>>;
  readonly items?: readonly Described[];
  readonly allow?: readonly unknown[];
  readonly flags?: { readonly presence?: string };
  readonly rules?: readonly {
    readonly name: string;
    readonly args?: { readonly limit?: number; readonly regex?: string };
  }[];
}

const FORMATS: Readonly<Record<string, string>> = {
  email: 'email',
  uri: 'uri',
  guid: 'uuid',
  isoDate: 'date-time',
};

export function followJoi(): void {
  afterLoad<object>(/\/joi\/lib\/validator\.js$/, ({ exports }) =>
    beforeCall(exports, 'validate', (_, value: object, schema: { describe(): Described }) =>
      reportSchema(value, () => toJsonSchema(schema.describe())),
    ),
  );
}

function toJsonSchema({ type, keys, items = [], allow, rules = [] }: Described): object {
  const { min, max, length, pattern } = Object.fromEntries(rules.map(({ name, args }) => [name, args]));
  const fields = Object.entries(keys ?? {}).filter(([, { flags }]) => flags?.presence !== 'forbidden');
  return {
    type,
    properties: keys && Object.fromEntries(fields.map(([name, field]) => [name, toJsonSchema(field)])),
    required: fields.flatMap(([name, { flags }]) => (flags?.presence === 'required' ? [name] : [])),
    items: items.map(toJsonSchema)[0],
    enum: allow,
    format: type === 'date' ? 'date-time' : rules.map(({ name }) => FORMATS[name]).find(Boolean),
    pattern: pattern?.regex?.replace(/^\/(.*)\/\w*$/, '$1'),
    [type === 'number' ? 'minimum' : 'minLength']: (min ?? length)?.limit,
    [type === 'number' ? 'maximum' : 'maxLength']: (max ?? length)?.limit,
  };
}
