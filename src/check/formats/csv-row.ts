/**
 * Splits a row of CSV into cells, line by line. As in RFC 4180, a quoted cell may have line breaks, and `""` for a
 * quote. As in spreadsheets, a quote that does not begin a cell is an ordinary character, such as an inch mark.
 */
export class CsvRow {
  readonly cells: string[] = [];
  /** Whether text follows the closing quote of a cell, so that the quote probably belongs to another cell. */
  hasStrayQuote = false;
  readonly #delimiter: string;
  /** The text so far of a quoted cell that is not closed yet. */
  #openCell: string | undefined;

  constructor(delimiter: string, firstLine: string) {
    this.#delimiter = delimiter;
    this.addLine(firstLine);
  }

  get isComplete(): boolean {
    return this.#openCell === undefined;
  }

  addLine(line: string): void {
    for (let start = 0; start <= line.length; ) {
      if (this.#openCell === undefined && line.charAt(start) === '"') {
        this.#openCell = '';
        start += 1;
      }
      if (this.#openCell !== undefined) {
        let quote = line.indexOf('"', start);
        while (quote >= 0 && line.charAt(quote + 1) === '"') quote = line.indexOf('"', quote + 2);
        this.#openCell += (quote < 0 ? `${line.slice(start)}\n` : line.slice(start, quote)).replaceAll(
          '""',
          '"',
        );
        if (quote < 0) return;
        start = quote + 1;
      }
      const delimiterIndex = line.indexOf(this.#delimiter, start);
      const end = delimiterIndex < 0 ? line.length : delimiterIndex;
      const bare = line.slice(start, end).trim();
      this.hasStrayQuote ||= this.#openCell !== undefined && bare !== '';
      this.cells.push(this.#openCell ?? bare);
      this.#openCell = undefined;
      start = end + 1;
    }
  }
}
