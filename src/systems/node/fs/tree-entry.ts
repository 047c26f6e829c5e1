/** The part of `Folder` that its entries need. Declared here to avoid an import cycle. */
interface ParentFolder {
  readonly folder: ParentFolder | undefined;
  readonly name: string;
  changedAt: number;
  delete(name: string): void;
}

/** The base class of files and folders in the simulated file system. */
export class TreeEntry {
  /** The parent folder. Undefined for the root, and for a deleted entry, which may still be open. */
  folder: ParentFolder | undefined;
  name = '';
  /** The time of the last change, in milliseconds since 1970. */
  changedAt: number;

  constructor(changedAt: number) {
    this.changedAt = changedAt;
  }
}
