/** Base SVG attributes of the camp. view.css overrides them for interactive and crashed states. */

/** Mixes `share` percent of one color into another. */
const mix = (colour: string, share: number, ground = 'bg'): string =>
  `color-mix(in srgb, var(--${colour}) ${share}%, ${ground === 'clear' ? 'transparent' : `var(--${ground})`})`;

export const ink = {
  track: { stroke: mix('line', 55, 'clear'), strokeWidth: 11 },
  rut: { stroke: mix('line-strong', 55, 'clear'), strokeWidth: 1.3, strokeDasharray: '1 7' },
  cityFlag: { fill: mix('gold', 62, 'gold-tint') },
  roof: { fill: mix('gold', 62, 'gold-tint') },
  window: { fill: 'var(--gold)' },
  gate: { fill: mix('gold', 45, 'gold-tint') },
  canvas: { fill: mix('coat', 17), stroke: mix('coat', 62), strokeWidth: 1.3 },
  stripe: { fill: mix('coat', 30) },
  flap: { fill: mix('coat', 60) },
  rope: { fill: 'none', stroke: mix('coat', 62), strokeWidth: 1.5 },
  pole: { fill: 'none', stroke: mix('coat', 62), strokeWidth: 1.5 },
  pennant: { fill: mix('coat', 75) },
  band: { fill: 'var(--coat)' },
  plume: { fill: 'var(--coat)' },
  coat: { stroke: 'var(--bg)', strokeWidth: 1.6, paintOrder: 'stroke', fill: 'var(--coat)' },
  fold: { fill: 'none', stroke: 'var(--bg)', strokeOpacity: 0.4, strokeWidth: 1.2 },
  shirt: { fill: 'var(--face-white)', fillOpacity: 0.92 },
  sash: { fill: 'var(--face-white)', fillOpacity: 0.82 },
  skin: { fill: 'var(--skin)', stroke: mix('skin', 70, 'face-feature'), strokeWidth: 0.8 },
  helmet: { fill: 'var(--face-metal)', stroke: 'var(--bg)', strokeWidth: 1 },
  eye: { fill: 'var(--face-feature)' },
  lines: { fill: 'none', stroke: 'var(--face-feature)', strokeWidth: 1.6 },
  nose: { strokeOpacity: 0.6, strokeWidth: 1.2 },
  hair: { fill: 'var(--face-hair)' },
  lips: { fill: 'none', stroke: 'var(--skin)', strokeWidth: 1.8 },
  cloak: { fill: 'var(--bad)', stroke: 'var(--bg)', strokeWidth: 1.6, paintOrder: 'stroke' },
  blade: { fill: 'var(--face-white)', stroke: 'var(--face-feature)', strokeWidth: 1.2 },
  wax: { fill: 'var(--coat)', stroke: 'var(--bg)', strokeWidth: 1 },
  stamp: { fill: 'none', stroke: 'var(--bg)', strokeOpacity: 0.7, strokeWidth: 1.1 },
  crack: { fill: 'none', stroke: 'var(--bg)', strokeWidth: 1.8 },
  runnerSkin: {
    fill: 'var(--face-skin-0)',
    stroke: mix('face-skin-0', 70, 'face-feature'),
    strokeWidth: 0.8,
  },
  feather: { fill: 'var(--coat)' },
  cap: { fill: 'var(--coat)' },
  leg: {
    fill: 'none',
    stroke: 'var(--coat)',
    strokeWidth: 2.6,
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  },
  legFar: { stroke: mix('coat', 60) },
} as const;
