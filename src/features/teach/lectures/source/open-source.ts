/** Leads from a passage to the editor, and back. */
import { setEditedFor } from '../../../../app/own-lessons/edited-for.ts';
import { lectureAddress } from '../address.ts';

export const EDIT_SOURCE = 'Edit questions and actions';

/** Names a passage among the texts that the editor can have open. */
export const sourceId = (key: string, item: string): string => `${key}/${item}`;

/** `place` is the stop to open at, and `back` the address to return to. */
export function openSource(key: string, item: string, place: string | undefined, back: string): void {
  setEditedFor({ own: sourceId(key, item), address: back });
  location.hash = lectureAddress(key, 'source', item, ...(place?.split('/') ?? []));
}
