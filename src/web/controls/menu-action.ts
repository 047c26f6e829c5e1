/** An entry of a context menu. */
export interface MenuAction {
  readonly label: string;
  readonly onSelect: () => void;
  /** Whether the action causes a fault. Such entries are shown in red. */
  readonly isDestructive?: boolean;
}
