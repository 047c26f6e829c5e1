import type { LogRecord } from '../../../../src/store/classic/logs/log-record.ts';
import { LogReader } from '../../../../src/store/classic/logs/read-log.ts';

/** Parses a whole log, and returns its records and the number of unrecognized lines. */
export function readLog(text: string): { readonly records: LogRecord[]; readonly unknown: number } {
  const records: LogRecord[] = [];
  const reader = new LogReader((record) => records.push(record));
  reader.feed(text);
  reader.end();
  return { records, unknown: reader.unknownLineCount };
}
