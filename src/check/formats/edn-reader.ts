import type { Json } from '../../base/lib/json.ts';
import { LIMITS } from '../../base/lib/limits.ts';
import type { EventTable } from '../history/event-table.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import { isObject } from '../json-shapes.ts';
import { EdnCursor, EdnError, UnfinishedError } from './edn.ts';
import { EdnEventParser } from './edn-event.ts';
import { type FormatReader, isTruncatedRecord, RecordBuffer } from './format-reader.ts';
import { addRecord } from './record.ts';

const LINE_FEED = 10;

/**
 * Streams a Jepsen `history.edn` file into an `EventTable`. The file is a sequence of EDN maps, one per
 * event, optionally wrapped in a vector or list.
 */
export class EdnReader implements FormatReader {
  readonly #table: EventTable;
  readonly #eventParser: EdnEventParser;
  #lineNumber: number;
  readonly #buffer = new RecordBuffer((text) => this.#parse(text), LIMITS.record);

  constructor(table: EventTable, firstLineNumber: number) {
    this.#table = table;
    this.#eventParser = new EdnEventParser(table);
    this.#lineNumber = firstLineNumber;
  }

  push(chunk: string): void {
    this.#buffer.push(chunk, () => this.#lineNumber);
  }

  finish(): void {
    // Append a delimiter, so that a token at the very end counts as complete.
    this.push('\n');
    const unparsedText = this.#buffer.flush();
    if (unparsedText.trim() === '') return;
    if (!isTruncatedRecord(this.#table, unparsedText))
      throw new HistoryError(
        this.#lineNumber,
        'the file ends within this value; a closing bracket or quote is missing',
      );
    this.#table.isTruncated = true;
  }

  /** Parses all complete values in `text`. Returns the offset where the unparsed remainder starts. */
  #parse(text: string): number {
    const cursor = new EdnCursor(text, 0);
    let parsedLength = 0;
    try {
      // The loop ends when the cursor runs out of text and throws `UnfinishedError`.
      for (;;) {
        cursor.skipBlanks();
        this.#countLines(text, parsedLength, cursor.position);
        parsedLength = cursor.position;
        // Skip the brackets around the whole history.
        if ('[]()'.includes(text.charAt(cursor.position))) cursor.position++;
        // The fast path adds the event itself. Anything that it declines goes to the general parser.
        else if (!this.#eventParser.tryParse(cursor, this.#lineNumber)) this.#addValue(cursor.read());
        if (cursor.swallowed !== undefined)
          this.#table.unread.add('rows', cursor.swallowed, this.#lineNumber);
        cursor.swallowed = undefined;
        this.#countLines(text, parsedLength, cursor.position);
        parsedLength = cursor.position;
      }
    } catch (error) {
      if (error instanceof UnfinishedError) return parsedLength;
      if (error instanceof EdnError) throw new HistoryError(this.#lineNumber, `bad EDN: ${error.message}`);
      throw error;
    }
  }

  #addValue(value: Json): void {
    // Skip stray program output between events.
    if (this.#table.size > 0 && (value === null || typeof value !== 'object')) {
      this.#table.unread.add('text', String(value), this.#lineNumber);
      return;
    }
    if (!isObject(value))
      throw new HistoryError(
        this.#lineNumber,
        `${formatShortValue(value)}; expected a map such as {:type :invoke, :process 0, :f :read}`,
      );
    addRecord(this.#table, value, this.#lineNumber);
  }

  /** Advances the line number by the number of newlines in [from, to). */
  #countLines(text: string, from: number, to: number): void {
    for (let index = from; index < to; index++) if (text.charCodeAt(index) === LINE_FEED) this.#lineNumber++;
  }
}
