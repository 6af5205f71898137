/** The door for the record that a browser keeps of a PDF or image. */
import * as v from 'valibot';
import { type DeckPage, pageSchema } from '../../course/lecture/pages.ts';

const schema = v.object({
  name: v.string(),
  /** 0.9.0 stored the file itself. Since then, its bytes have a record of their own. */
  file: v.union([v.instance(Blob), v.object({ size: v.number(), type: v.string() })]),
  pages: v.array(pageSchema),
  /** Absent in 0.9.0, whose reader had no character maps, and took speaker notes for a part of the slide. */
  readBy: v.optional(v.number()),
  /** Since when no lecture has used it, in ms since 1970. */
  unusedSince: v.optional(v.number()),
});
type DeckRecord = v.InferOutput<typeof schema>;

export const isDeckRecord = (value: unknown): value is DeckRecord => v.is(schema, value);

interface RestoredDeck {
  readonly name: string;
  readonly file: Pick<Blob, 'size' | 'type' | 'arrayBuffer'>;
  readonly pages: readonly DeckPage[];
  readonly readBy: number | undefined;
}

/** `storedBytes` reads the record that has the file's bytes. */
export function restoreDeck(
  { name, file, pages, readBy }: DeckRecord,
  storedBytes: () => Promise<ArrayBuffer>,
): RestoredDeck {
  return { name, file: file instanceof Blob ? file : { ...file, arrayBuffer: storedBytes }, pages, readBy };
}
