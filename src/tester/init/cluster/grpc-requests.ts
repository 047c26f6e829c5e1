/** Finds the methods of a project's `.proto` files that look like a write and a read of a key. */
import protobuf from 'protobufjs';
import { attempt } from '../../../base/lib/attempt.ts';
import type { Json } from '../../../base/lib/json.ts';
import { parseProto } from '../../services/node/codecs/read-proto.ts';
import type { Folder } from '../folder.ts';

interface GrpcRequest {
  readonly method: string;
  readonly body: Json;
}

export interface GrpcRequests {
  readonly proto: string;
  readonly put: GrpcRequest;
  readonly read: GrpcRequest;
}

const [WRITE, READ] = [/put|set|write|store|insert|create/i, /get|read|range|fetch|lookup/i];
const INTERNAL = /internal|replica|peer|raft|forward/i;
const MAX_NESTING = 2;
const MAX_GUESSES = 3;

export function listGrpcRequests(project: Folder): readonly GrpcRequests[] {
  // All files share a root, so that imported types are found without knowing the paths of imports.
  const root = new protobuf.Root();
  const files = new Map<protobuf.Service, string>();
  for (const path of project.listSources(5).filter((file) => file.endsWith('.proto'))) {
    attempt(() => parseProto(project.peek(path), root));
    for (const service of listServices(root)) if (!files.has(service)) files.set(service, path);
  }
  const services = [...files.keys()];
  return [...files]
    .sort(([a], [b]) => Number(INTERNAL.test(a.name)) - Number(INTERNAL.test(b.name)))
    .flatMap(([service, proto]) => {
      const [put, read] = [findRequest(service, WRITE, services), findRequest(service, READ, services)];
      return put && read ? [{ proto, put, read }] : [];
    })
    .slice(0, MAX_GUESSES);
}

function listServices({ nestedArray }: protobuf.NamespaceBase): readonly protobuf.Service[] {
  return nestedArray.flatMap((item) => {
    if (item instanceof protobuf.Service) return [item];
    return item instanceof protobuf.Namespace ? listServices(item) : [];
  });
}

/** Of several methods that fit, that with the shortest name is the plainest. */
function findRequest(
  service: protobuf.Service,
  verb: RegExp,
  all: readonly protobuf.Service[],
): GrpcRequest | undefined {
  const needed = verb === WRITE ? ['{key}', '{value}'] : ['{key}'];
  return service.methodsArray
    .filter(({ name, requestStream, responseStream }) => verb.test(name) && !requestStream && !responseStream)
    .sort((a, b) => a.name.length - b.name.length)
    .map(({ name, requestType }) => ({
      method: all.some((other) => other !== service && name in other.methods)
        ? `${service.name}.${name}`
        : name,
      body: toBody(
        attempt(() => service.lookupType(requestType)),
        needed,
        MAX_NESTING,
      ),
    }))
    .find(({ body }) => needed.every((field) => JSON.stringify(body).includes(field)));
}

function toBody(
  message: protobuf.Type | undefined,
  needed: readonly string[],
  depth: number,
): Readonly<Record<string, Json>> {
  const body: Record<string, Json> = {};
  for (const { name, type, repeated, map } of message?.fieldsArray ?? []) {
    const open = needed.filter((field) => !JSON.stringify(body).includes(field));
    if (repeated || map) continue;
    const holdsNumber = /^(string|bytes|[a-z]+(32|64))$/.test(type);
    if (holdsNumber && /^(client|clerk)_?id$/i.test(name)) body[name] = '{client}';
    else if (holdsNumber && /^(seq(uence)?_?(id|no|num|number)?|(req(uest)?|command)_?id)$/i.test(name))
      body[name] = '{sequence}';
    else if (type === 'string' || type === 'bytes') {
      const field = open.find((one) => (one === '{key}' ? /^(k|key)$/i : /^(v|val|value|data)$/i).test(name));
      if (field !== undefined) body[name] = field;
    } else if (depth > 0) {
      const inner = toBody(
        attempt(() => message?.lookupType(type)),
        open,
        depth - 1,
      );
      if (Object.keys(inner).length > 0) body[name] = inner;
    }
  }
  return body;
}
