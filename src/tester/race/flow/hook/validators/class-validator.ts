import { afterLoad, beforeCall } from '../patch.ts';
import { reportSchema } from '../watch.ts';

interface Class {
  readonly name: string;
  readonly prototype: object;
}

/** One decorator of one property. */
interface Rule {
  readonly type: string;
  readonly propertyName: string;
  readonly constraintCls: unknown;
  readonly constraints?: readonly unknown[];
  readonly each: boolean;
}

interface Storage {
  getTargetValidationMetadatas(type: Class): readonly Rule[];
  getTargetValidatorConstraints(constraint: unknown): readonly { readonly name: string }[];
}

const KEYWORDS: Readonly<Record<string, (...args: unknown[]) => object>> = {
  isInt: () => ({ type: 'integer' }),
  isNumber: () => ({ type: 'number' }),
  isBoolean: () => ({ type: 'boolean' }),
  isEmail: () => ({ format: 'email' }),
  isUrl: () => ({ format: 'uri' }),
  isUuid: () => ({ format: 'uuid' }),
  isDate: () => ({ format: 'date-time' }),
  isDateString: () => ({ format: 'date-time' }),
  isEnum: (values) => ({ enum: Object.values(Object(values)) }),
  isIn: (values) => ({ enum: values }),
  min: (minimum) => ({ minimum }),
  max: (maximum) => ({ maximum }),
  minLength: (minLength) => ({ minLength }),
  maxLength: (maxLength) => ({ maxLength }),
  isLength: (minLength, maxLength) => ({ minLength, maxLength }),
  matches: (pattern) => ({ pattern: pattern instanceof RegExp ? pattern.source : pattern }),
  nestedValidation: () => ({ type: 'object' }),
};

/** NestJS and others have class-transformer turn each part of a body into an instance, which is then validated. */
export function followClassValidator(): void {
  afterLoad<{ TransformOperationExecutor: Class }>(
    /\/class-transformer\/.*TransformOperationExecutor\.js$/,
    ({ exports }) =>
      beforeCall(
        exports.TransformOperationExecutor.prototype,
        'transform',
        (_, _source: unknown, value: object, type?: Class) => {
          if (type !== undefined && !Array.isArray(value)) reportSchema(value, () => toJsonSchema(type));
        },
      ),
  );
}

function toJsonSchema(type: Class): object {
  const storage: Storage = Reflect.get(globalThis, 'classValidatorMetadataStorage');
  const rules = storage.getTargetValidationMetadatas(type);
  const listRules = (name: string): readonly Rule[] =>
    rules.filter(({ propertyName }) => propertyName === name);
  const toKeywords = ({ type: kind, constraintCls, constraints = [] }: Rule): object | undefined =>
    KEYWORDS[storage.getTargetValidatorConstraints(constraintCls)[0]?.name ?? kind]?.(...constraints);
  const describe = (name: string): object => {
    const declared: Class | undefined = Reflect.get(Reflect, 'getMetadata')?.(
      'design:type',
      type.prototype,
      name,
    );
    const keywords: object = Object.assign({}, ...listRules(name).map(toKeywords));
    return declared === Array || listRules(name).some(({ each }) => each)
      ? { items: keywords }
      : { type: declared === Object ? undefined : declared?.name.toLowerCase(), ...keywords };
  };
  const names = [...new Set(rules.map(({ propertyName }) => propertyName))];
  return {
    properties: Object.fromEntries(names.map((name) => [name, describe(name)])),
    required: names.filter((name) => listRules(name).every((rule) => rule.type !== 'conditionalValidation')),
  };
}
