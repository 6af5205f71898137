/** Lays out the figure and text by the size of the frame. */
import type { Size } from '../../../views/shared/drawing/size.ts';

/** `beside`: text right of the figure. `stacked`: text below it. `short`: both in one scroll area. */
export type Arrangement = 'beside' | 'stacked' | 'short';

/** A frame, laid out. All lengths in CSS px. */
export interface FrameLayout {
  readonly arrangement: Arrangement;
  /** The figure's height. */
  readonly figure: number;
  /** The scale relative to the normal page. */
  readonly zoom: number;
  /** There is no room for panels below the network figure. */
  readonly low: boolean;
}

/** The height of the controls. */
const NAV = 46;
/** How much text stays visible below the figure in the short layout. */
const PEEK = 26;
/** The design size of the network figure, and the height including panels. */
const NETWORK = { width: 560, height: 340 } as const;
const WHOLE = 530;

const between = (least: number, value: number, most: number): number =>
  Math.min(Math.max(value, least), most);

/** The width of the text column beside a figure. */
export const wordsBeside = (width: number): number => Math.round(between(230, width * 0.36, 460));

/** `hasWords`: there is text as well. `figures`: how many are side by side. */
export function layOut({ width, height }: Size, hasWords: boolean, figures = 1): FrameLayout {
  const inside = Math.max(height - NAV, 100);
  const arrangement =
    hasWords && width >= 600 && width > height * 1.05 ? 'beside' : height >= 400 ? 'stacked' : 'short';
  const figure = !hasWords || arrangement === 'beside' ? inside : figureAbove(arrangement, inside, width);
  // A second figure needs less than twice the width.
  const across = (arrangement === 'beside' ? width - wordsBeside(width) : width) / (figures * 0.75 + 0.25);
  const zoom = between(0.7, Math.min(across / NETWORK.width, figure / NETWORK.height), 1.6);
  const low = figure / zoom < WHOLE;
  // The panels may fit at a slightly smaller scale.
  const whole = between(0.74, Math.min(across / NETWORK.width, figure / WHOLE), 1.6);
  return low && Math.round(figure / whole) >= WHOLE
    ? { arrangement, figure, zoom: whole, low: false }
    : { arrangement, figure, zoom, low };
}

const figureAbove = (arrangement: Arrangement, inside: number, width: number): number =>
  Math.round(arrangement === 'short' ? inside - PEEK : between(180, inside * 0.55, width * 0.95));

/**
 * Scales the presentation screen down in frames smaller than a projector. Phone sizes have their own layout.
 */
export const presentationZoom = ({ width, height }: Size): number =>
  width < 700 || height < 400 ? 1 : Math.min(1, width / 1280, (height - NAV) / 690);

/** The height at which a frame of this width needs no scrolling. */
export function preferredHeight(width: number, words: number): number {
  const figure = between(220, width * 0.62, 620);
  const isBeside = width >= 600 && Math.max(figure, words) + NAV < width / 1.05;
  return Math.ceil(NAV + (isBeside ? Math.max(figure * 0.8, words) : figure + words));
}
