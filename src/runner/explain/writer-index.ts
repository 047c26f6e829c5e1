import type { Key, RequestId } from '../../base/model/ids.ts';
import type { Version } from '../../base/model/version.ts';
import { addToList } from '../../check/collections.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { formatVersion } from '../../sim/trace/format/name.ts';

/**
 * Looks up the request that wrote a record, so that a failure explanation can say where a value came from.
 * Lookup is by version, or by value if the version is unknown.
 */
export class WriterIndex {
  readonly #byVersion = new Map<string, RequestId>();
  readonly #byValue = new Map<string, { readonly request: RequestId; readonly eventIndex: number }[]>();

  constructor(events: readonly TraceEvent[]) {
    for (const [eventIndex, event] of events.entries()) {
      if (event.kind === 'requested') {
        const { operation, request } = event;
        if ('value' in operation)
          addToList(this.#byValue, `${operation.key} ${operation.value}`, { request, eventIndex });
      } else if (event.kind === 'sent' && event.message.kind === 'replicate') {
        const { record, request } = event.message;
        this.#byVersion.set(`${formatVersion(record.version)} ${record.key}`, request);
      }
    }
  }

  findByVersion(key: Key, version: Version): RequestId | undefined {
    return this.#byVersion.get(`${formatVersion(version)} ${key}`);
  }

  /** Returns the last write of this value that was requested before the event at `endIndex`. */
  findByValue(key: Key, value: string, endIndex: number): RequestId | undefined {
    return this.#byValue.get(`${key} ${value}`)?.findLast(({ eventIndex }) => eventIndex < endIndex)?.request;
  }
}
