/** Generates gRPC requests with one mistake each from `store.proto`. */
import { join } from 'node:path';
import protobuf from 'protobufjs';
import { repositoryRoot } from '../../../tidy/repository.ts';
import {
  BAD_TOKENS,
  type FieldPath,
  type Fields,
  type GeneratedRequest,
  listVariants,
  type Mistakes,
  PROTO_NUMBERS,
  PROTO_TEXTS,
  TOKENS,
  withField,
} from './mistakes.ts';

export interface GrpcContent {
  readonly service: 'Store' | 'Atomic';
  readonly method: string;
  readonly message: Fields;
  readonly token: string | undefined;
}

/** A method without an entry needs no field. */
const VALID_MESSAGES: Readonly<Record<string, Fields>> = {
  'Store.Get': { key: 'a' },
  'Store.Put': { key: 'a', value: '2' },
  'Store.Delete': { key: 'a' },
  'Store.List': { prefix: 'a', values: true },
  'Store.DeletePrefix': { prefix: 'a' },
  'Atomic.Transact': {
    checks: [{ lock: 'a', token: '$token' }, { key: 'missing' }],
    reads: ['a'],
    puts: [{ key: 'a', value: '2' }],
    deletes: ['b'],
  },
  'Atomic.Acquire': { name: 'new', holder: 'me' },
  'Atomic.Renew': { name: 'a', token: '$token' },
  'Atomic.Release': { name: 'a', token: '$token' },
  'Atomic.GetLock': { name: 'a' },
};

export function* generateGrpcRequests(): Iterable<GeneratedRequest<GrpcContent>> {
  const root = protobuf.loadSync(join(repositoryRoot, 'src/cluster/server/grpc/store.proto'));
  root.resolveAll();
  for (const service of ['Store', 'Atomic'] as const)
    for (const { name: method, requestType } of root.lookupService(service).methodsArray)
      yield* varyCall(service, method, root.lookupType(requestType));
}

function* varyCall(
  service: GrpcContent['service'],
  method: string,
  type: protobuf.Type,
): Iterable<GeneratedRequest<GrpcContent>> {
  const route = `${service}.${method}`;
  const isWrite = !/^(Get|List|Watch)/.test(method);
  const message = VALID_MESSAGES[route] ?? {};
  const valid = { service, method, message, token: isWrite ? TOKENS.full : TOKENS.readOnly };
  const change = (path: FieldPath, kind: string, value: unknown) => ({
    route,
    isWrite,
    part: path.join('.'),
    kind,
    content: withField(valid, path, value),
  });
  yield { ...change([], 'valid', valid), expected: 'accepted' };
  for (const [kind, token] of listVariants(BAD_TOKENS))
    yield { ...change(['token'], kind, token), expected: 401 };
  if (isWrite) yield { ...change(['token'], 'read-only token', TOKENS.readOnly), expected: 403 };
  for (const [path, mistakes] of listFields(type, message, ['message']))
    for (const [kind, value] of listVariants(mistakes)) {
      const isBadValue = kind === 'not JSON' && path.at(-1) === 'value' && isWrite && method !== 'Release';
      yield { ...change(path, kind, value), expected: isBadValue ? 400 : 'answered' };
    }
}

function* listFields(
  { fieldsArray }: protobuf.Type,
  valid: Fields,
  parent: FieldPath,
): Iterable<readonly [FieldPath, Mistakes<unknown>]> {
  for (const { name, type, repeated, resolvedType } of fieldsArray) {
    const paths = repeated
      ? Object.keys(valid[name] ?? [{}]).map((index) => [...parent, name, index])
      : [[...parent, name]];
    for (const path of paths) {
      if (resolvedType instanceof protobuf.Type) {
        yield [path, { empty: [{}] }];
        yield* listFields(resolvedType, {}, path);
      } else yield [path, { string: PROTO_TEXTS, bool: { flipped: [!valid[name]] } }[type] ?? PROTO_NUMBERS];
    }
  }
}
