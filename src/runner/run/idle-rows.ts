/** Leaves out the checkers that nobody asked for and that had nothing to check. Reports do not show them. */
export function withoutIdleRows<Row extends { readonly met: boolean; readonly vacuous?: true }>(
  rows: readonly Row[],
): readonly Row[] {
  return rows.filter(({ met, vacuous }) => !(met && vacuous));
}
