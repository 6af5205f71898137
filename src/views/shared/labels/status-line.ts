/** A node's status text, shared by the figure, the inspector and screen readers. */
import type { EpochDisplay, NodeDisplay } from '../../../engine/view-model.ts';

/** The epoch, such as `term 3`; empty before the first. */
export const clockInWords = (epoch: EpochDisplay | undefined): string =>
  epoch === undefined ||
  (epoch.number === 0 && (epoch.hue === 0 || (epoch.word === '' && epoch.shown === undefined)))
    ? ''
    : `${epoch.word} ${epoch.shown ?? epoch.number}`;

/** The card's nonempty lines, or else the epoch. */
export function statusLine({ card, epoch }: NodeDisplay): readonly string[] {
  return (card ? card.map(({ text }) => text) : [clockInWords(epoch)]).filter((word) => word !== '');
}
