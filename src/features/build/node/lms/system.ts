/** How a learning management system says whose work each file in its export is. */
import type { Item } from '../items.ts';

export interface Owner {
  /** A student, or a group whose members the export does not name. */
  readonly student: string;
  readonly id: string | undefined;
}

export interface Upload {
  readonly item: Item;
  /** The name under which a file was uploaded. A folder or an online text may have none. */
  readonly uploaded?: string | undefined;
}

/** What becomes one row of the table. */
export interface StudentUploads {
  /** What its row is called if it has no code. */
  readonly label: string;
  readonly owner?: Owner | undefined;
  readonly uploads: readonly Upload[];
  readonly notes: readonly string[];
}

/** The items of a folder or an archive, if they are from one system. */
export interface ExportReading {
  readonly submissions: readonly StudentUploads[];
  /** All that the system accounts for, including its receipts, its metadata and earlier attempts. */
  readonly claimed: readonly Item[];
  /** The names have the system's form, but the system cannot have given them. */
  readonly isRuledOut?: boolean;
  /** It has receipts or metadata, so it is certainly no folder that someone filled by hand. */
  readonly hasRecords?: boolean;
  /** Why this reading may merge or invent students, as a clause. */
  readonly doubt?: string | undefined;
}

export interface ExportSystem {
  /** Its value of `--from`. */
  readonly id: string;
  readonly name: string;
  read(items: readonly Item[]): ExportReading;
}
