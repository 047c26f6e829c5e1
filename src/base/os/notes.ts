/** Lines for the user that are no result, such as the progress of a long step. */

export let reportNote = (text: string): void => void process.stderr.write(text);

/** Sends the notes of this process to `report`, in place of its standard error. */
export function redirectNotes(report: (text: string) => void): void {
  reportNote = report;
}
