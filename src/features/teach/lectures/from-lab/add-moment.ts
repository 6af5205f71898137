/** Saves a moment of the lab in one of the user's lectures. */
import { targetOf } from '../../../../course/lecture/heading.ts';
import { newItem } from '../../../../course/lecture/lecture.ts';
import { readRoute } from '../../../../playback/links/route.ts';
import type { MomentRequest } from '../../../../app/lab/moment-request.ts';
import { newId } from '../../../../app/own-lessons/own-lessons.ts';
import { type AddedItem, addItem } from '../add-item.ts';

/** Rejects with a message for the user. */
export async function addMoment(address: string, place: Partial<MomentRequest>): Promise<AddedItem> {
  if (readRoute(address).page !== 'lab')
    throw new Error('This run is too long to save. Reset the lab, and reach the moment in fewer steps.');
  return addItem({ ...newItem('lab', targetOf('lab', address)), id: `lab-${newId().slice(-4)}` }, place);
}
