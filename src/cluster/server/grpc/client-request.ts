/** What all calls of clients share: the checks before a handler looks at their fields, and warnings. */
import { isUtf8 } from 'node:buffer';
import { Metadata, type ServiceDefinition } from '@grpc/grpc-js';
import { WARNING_HEADER } from '../key-spaces.ts';
import { badRequest } from '../rest/problem.ts';
import { checkHeaders, type HeaderRules } from '../rest/request-headers.ts';

type Deserialize = (bytes: Buffer) => object;

/** Marks a request. An error of a deserializer would reach the client as INTERNAL. */
const NOT_UTF8 = Symbol('has a string that is not UTF-8');
/** Conditions and idempotency keys are fields of the requests. */
const METADATA_RULES: HeaderRules = new Map();

/** protobufjs decodes each invalid byte as U+FFFD, so different keys would become one. */
export function withUtf8Check(service: ServiceDefinition): ServiceDefinition {
  const methods = Object.entries(service).map(([name, method]) => {
    const requestDeserialize: Deserialize = (bytes) => {
      const request = method.requestDeserialize(bytes);
      const isValid = !hasReplacementCharacter(request) || hasOnlyUtf8(bytes, method.requestDeserialize);
      return isValid ? request : { ...request, [NOT_UTF8]: true };
    };
    return [name, { ...method, requestDeserialize }];
  });
  return Object.fromEntries(methods);
}

function hasReplacementCharacter(field: unknown): boolean {
  if (typeof field === 'string') return field.includes('\ufffd');
  return typeof field === 'object' && field !== null && Object.values(field).some(hasReplacementCharacter);
}

/** Decodes again, to tell invalid bytes from a real U+FFFD. protobufjs reads each string with `utf8Slice`. */
function hasOnlyUtf8(bytes: Buffer, deserialize: Deserialize): boolean {
  let isValid = true;
  const utf8Slice = (start: number, end: number): string => {
    isValid &&= isUtf8(bytes.subarray(start, end));
    return '';
  };
  deserialize(Object.assign(bytes.subarray(), { utf8Slice }));
  return isValid;
}

/** Throws a 400 `Problem` for a string that is not UTF-8, and for metadata that would be ignored. */
export function checkCall(call: { readonly request: object; readonly metadata: Metadata }): void {
  if (NOT_UTF8 in call.request)
    throw badRequest('a key, value or other string is not UTF-8: encode binary data as text, such as Base64');
  checkHeaders(call.metadata.getMap(), METADATA_RULES, 'the metadata of a call');
}

/** grpc-js sends only the first metadata of a call. */
export function sendWarning(
  call: { sendMetadata(metadata: Metadata): void },
  warning: string | undefined,
): void {
  if (warning === undefined) return;
  const metadata = new Metadata();
  metadata.set(WARNING_HEADER, warning);
  call.sendMetadata(metadata);
}
