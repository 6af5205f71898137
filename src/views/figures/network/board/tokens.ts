/** What is written on a message of the board. It always bears its name. Lengths are in px. */
import type { MessageDisplay, ViewModel } from '../../../../engine/view-model.ts';
import type { Message, World } from '../../../../engine/world.ts';
import { isDelayed, type TokenShape } from '../../../shared/arrows/token-shape.ts';
import type { Wording } from '../../../shared/arrows/wording.ts';
import { type Hue, hueOfTone } from '../../../shared/drawing/epoch.ts';
import { messageInWords } from '../../../shared/labels/spoken.ts';
import { cellShapeOf } from '../../../shared/value/cell-shape.ts';
import type { BoardLayout } from './layout.ts';

/** The widest cell on a token. */
const CELL_ROOM = 124;

/** Green is kept for a value that is chosen, so a yes has its ballot's color. */
export const hueOfMessage = ({ tone, epoch }: MessageDisplay, { firstEpoch }: ViewModel): Hue =>
  hueOfTone(tone === 'ok' && epoch !== undefined ? 'epoch' : tone, epoch, firstEpoch);

/** From the fullest to the shortest. */
export function wordingsOnBoard(
  display: MessageDisplay,
  viewModel: ViewModel,
  { tokenHeight }: BoardLayout,
  fontSize: number,
): readonly Wording[] {
  const { label, face = label, cells: [cell] = [] } = display;
  if (!cell) return [face, face.replace(/: \D+/, ': ')].map((text) => ({ text }));
  const text = face.replace(/:$/, '');
  const values = [cell.text, cell.text.replace(' @ ', '@'), cell.brief ?? cell.text].map((value) => ({
    ...cellShapeOf({ ...cell, text: value }, { fontSize, room: CELL_ROOM, firstEpoch: viewModel.firstEpoch }),
    ...((cell.hue ?? cell.epoch) === undefined && { hue: hueOfMessage(display, viewModel) }),
    height: tokenHeight,
  }));
  return [
    ...values.slice(0, 2).map((value) => ({ text, cells: [value] })),
    ...values.slice(1).map((value) => ({ text: text.replace(/ \d+$/, ''), cells: [value] })),
  ];
}

/** A token that has no lane yet. */
export function tokenOnBoard(message: Message, world: World, viewModel: ViewModel): TokenShape {
  const { id, from, to, sentAt, endsAt } = message;
  const display = viewModel.messageDisplay(message, world);
  const { label, shape } = display;
  return {
    ...{ id, from, to, sentAt, endsAt, label, shape, name: '', wording: { text: label } },
    ...{ aim: { x: 0, y: 0 }, path: [] },
    hue: hueOfMessage(display, viewModel),
    says: messageInWords(display),
    lost: message.lost !== '',
    isDelayed: isDelayed(message, world),
    isForged: message.meant !== undefined,
  };
}
