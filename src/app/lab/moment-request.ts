/** Remembers that the lecture builder is waiting for a moment from the lab. */
import * as v from 'valibot';
import { readAs, short } from '../../playback/player/validation.ts';
import { keepState, recallState } from '../shell/session-storage.ts';

const requestSchema = v.object({
  /** The key and the title of the lecture. */
  key: short(100),
  title: v.string(),
  /** The id of the item that the moment follows, or whose moment it replaces. */
  item: v.optional(v.string()),
  replaces: v.boolean(),
});

/** The builder has sent the user to the lab to choose a moment. */
export type MomentRequest = Readonly<v.InferOutput<typeof requestSchema>>;

const REQUEST_KEY = 'parley.moment-request';

/** It survives a reload and a change of protocol. */
export const momentRequest = (): MomentRequest | undefined =>
  recallState(REQUEST_KEY, (state) => readAs(requestSchema, state))?.state;

export const setMomentRequest = (request: MomentRequest | undefined): void =>
  keepState(REQUEST_KEY, { rev: 0, by: '', state: request ?? null });
