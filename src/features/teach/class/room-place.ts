/** Where in a lecture the open room is, so that a new address of the class server can go on from there. */
import * as v from 'valibot';
import { CLASS_LIMITS } from './logic/limits.ts';
import { recall, remember } from '../../../app/shell/local-storage.ts';
import { roomStore } from './room.ts';

const NAME = 'class-place';

const schema = v.object({
  code: v.string(),
  key: v.string(),
  path: v.pipe(v.array(v.string()), v.readonly()),
});
type RoomPlace = v.InferOutput<typeof schema>;

export const keepRoomPlace = (place: RoomPlace): void => remember(NAME, place);

export function placeOfOpenRoom(): RoomPlace | undefined {
  const { room } = roomStore.getState();
  const place = recall(NAME, (value) => v.is(schema, value));
  const isOpen = room && Date.now() - room.opened < CLASS_LIMITS.roomHours * 3_600_000;
  return isOpen && place?.code === room.code ? place : undefined;
}
