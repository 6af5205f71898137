/** Names each kind of message once, on one of its tokens, so that the others can show just their values. */
import { displayName, type MessageDisplay, type ViewModel } from '../../../engine/view-model.ts';
import type { Message, World } from '../../../engine/world.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { TokenShape } from './token-shape.ts';
import type { Wording } from './wording.ts';

/** The height of a name above a token, in px. */
export const TITLE_LINE = 14;

export const titleWidth = (title: string | undefined, em: number): number =>
  title ? Math.ceil(textWidth(title, 'sans-measured', em)) + 2 : 0;

export const waveName = (viewModel: ViewModel, { body }: Message, { glyph }: MessageDisplay): string =>
  glyph === '♥' ? 'heartbeat' : displayName(viewModel, body.type);

/** A mere reply needs no name, and neither does a message whose words already say what it is. */
export const needsName = (name: string, { text, isGlyph }: Wording): boolean =>
  name !== '' &&
  !/reply$/i.test(name) &&
  !` ${text} `.toLowerCase().includes(` ${name.toLowerCase()} `) &&
  (isGlyph ?? !/\p{L}{4}/u.test(text));

/**
 * Whether a message bears the name of its kind while it moves. Of a broadcast, that is the one which stays longest, unless
 * an earlier one is still under way. `world` is the state just after it was sent, so the name never changes hands.
 */
export const bearsName = (
  { id, from, sentAt, endsAt, body }: Message,
  world: World,
  viewModel: ViewModel,
): boolean =>
  !world.inFlight.some(
    (other) =>
      other.body.type === body.type &&
      (other.from === from && other.sentAt === sentAt
        ? (other.endsAt - endsAt || other.id - id) > 0
        : other.id < id) &&
      viewModel.messageDisplay(other, world).shape !== 'heartbeat',
  );

/** A token whose name has no room. A heartbeat would be a blank dot, so it shows its sign. */
export const unnamed = (token: TokenShape): TokenShape => ({
  ...token,
  title: undefined,
  ...(token.name === 'heartbeat' && { wording: { text: '♥' } }),
});

/** Where a stop rests, every kind is named once, heartbeats too. */
export function withNames(
  tokens: readonly TokenShape[],
  fits: (name: string) => boolean,
): readonly TokenShape[] {
  const shown = tokens.filter(
    ({ isIrrelevant, isFaint, name, wording }) => !isIrrelevant && !isFaint && needsName(name, wording),
  );
  const bearerOf = (name: string): TokenShape | undefined =>
    shown.find(({ title }) => title === name) ?? shown.find((one) => one.name === name);
  return tokens.map((token) =>
    bearerOf(token.name) !== token
      ? { ...token, title: undefined }
      : fits(token.name)
        ? { ...token, title: token.name }
        : unnamed(token),
  );
}
