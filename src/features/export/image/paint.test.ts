import { afterEach, expect, it, vi } from 'vitest';
import { paintBox } from './paint.ts';

/** An SVG element whose attributes are its own properties. */
const element = (tag: string) => ({
  tag,
  children: [] as object[],
  setAttribute(name: string, value: string) {
    Object.assign(this, { [name]: value });
  },
  append(child: object) {
    this.children.push(child);
  },
});
const [RED, BLUE] = ['rgb(255, 0, 0)', 'rgb(0, 0, 255)'];
const WHOLE = 'M10,20H50V40H10V20Z';

/** Paints a box of 40 × 20 px at 10, 20. `borders` gives the width, style and color of some sides. */
function painted(
  properties: Record<string, string>,
  borders: Record<string, readonly [number, string, string]> = {},
) {
  vi.stubGlobal('document', { createElementNS: (_: string, tag: string) => element(tag) });
  const all: Record<string, string> = {
    boxShadow: 'none',
    backgroundImage: 'none',
    backgroundRepeat: 'repeat',
    backgroundSize: 'auto',
    backgroundPosition: '0% 0%',
    backgroundColor: '',
    borderTopLeftRadius: '0px',
    borderTopRightRadius: '0px',
    borderBottomRightRadius: '0px',
    borderBottomLeftRadius: '0px',
    ...properties,
  };
  for (const [side, [width, kind, color]] of Object.entries(borders))
    Object.assign(all, {
      [`border${side}Width`]: `${width}px`,
      [`border-${side.toLowerCase()}-style`]: kind,
      [`border-${side.toLowerCase()}-color`]: color,
    });
  const style = { ...all, getPropertyValue: (name: string) => all[name] ?? '' } as CSSStyleDeclaration;
  const [target, defs] = [element('g'), element('defs')];
  paintBox(
    target as never,
    style,
    { x: 10, y: 20, width: 40, height: 20 },
    { defs: defs as never, name: () => 'id' },
  );
  return { shapes: target.children, defs: defs.children };
}
afterEach(() => vi.unstubAllGlobals());

it('paints a shadow below the background, and an inset shadow above it', () => {
  expect(painted({}).shapes).toEqual([]);
  const { shapes } = painted({
    backgroundColor: RED,
    boxShadow: `${BLUE} 2px 0px 0px 1px inset, ${BLUE} 1px 2px 0px 3px`,
  });
  expect(shapes).toMatchObject([
    { d: `M8,19H54V45H8V19Z${WHOLE}` },
    { d: WHOLE, fill: '#ff0000' },
    { d: `${WHOLE}M13,21H49V39H13V21Z` },
  ]);
  expect(painted({ boxShadow: `${BLUE} 0px 0px 8px 0px` })).toMatchObject({
    shapes: [{ d: WHOLE, filter: 'url(#id)' }],
    defs: [{ children: [{ stdDeviation: '4' }] }],
  });
});

it('takes a radius in percent from the width across and from the height down', () => {
  expect(painted({ backgroundColor: RED, borderTopRightRadius: '25%' }).shapes).toMatchObject([
    { d: 'M10,20H40A10,5 0 0 1 50,25V40H10V20Z' },
  ]);
});

it('paints borders of one color as a ring, and others side by side', () => {
  expect(painted({}, { Top: [2, 'solid', RED], Left: [4, 'solid', RED] }).shapes).toMatchObject([
    { d: `${WHOLE}M14,22H50V40H14V22Z` },
  ]);
  expect(painted({}, { Top: [3, 'double', RED] }).shapes).toMatchObject([
    { d: `${WHOLE}M10,21H50V40H10V21Z` },
    { d: 'M10,22H50V40H10V22ZM10,23H50V40H10V23Z' },
  ]);
  expect(
    painted(
      {},
      {
        Top: [2, 'solid', RED],
        Right: [4, 'dashed', BLUE],
        Bottom: [2, 'dotted', RED],
        Left: [2, 'hidden', RED],
      },
    ).shapes,
  ).toMatchObject([
    { x1: '10', x2: '50', y1: '21', y2: '21', stroke: '#ff0000' },
    { x1: '48', y1: '20', y2: '40', 'stroke-dasharray': '8 4' },
    { y1: '39', 'stroke-dasharray': '2 2' },
  ]);
});

it('lays a gradient along its direction, and fades to a neighbor’s hue', () => {
  const gradientOf = (backgroundImage: string) => painted({ backgroundImage }).defs[0];
  expect(gradientOf(`linear-gradient(to right, ${RED}, ${BLUE} 25%, rgba(0, 0, 0, 0))`)).toMatchObject({
    x1: '10',
    y1: '30',
    x2: '50',
    y2: '30',
    children: [
      { offset: '0' },
      { offset: '0.25' },
      { offset: '1', 'stop-color': '#0000ff', 'stop-opacity': '0' },
    ],
  });
  expect(gradientOf(`repeating-linear-gradient(${RED} 2px 4px, ${BLUE} 10px)`)).toMatchObject({
    y1: '22',
    y2: '30',
    spreadMethod: 'repeat',
    children: [{ offset: '0' }, { offset: '0.25' }, { offset: '1' }],
  });
  expect(gradientOf(`radial-gradient(${RED}, ${BLUE})`)).toMatchObject({ cx: '30', cy: '30', r: '10' });
  expect(
    [`radial-gradient(${RED}, ${BLUE})`, 'url(a.png)'].map(
      (backgroundImage) => painted({ backgroundImage }).shapes,
    ),
  ).toMatchObject([[{ d: WHOLE, fill: 'url(#id)' }], []]);
});

it('keeps a background image that is not repeated to its own size', () => {
  const stripe = painted({
    backgroundImage: `linear-gradient(${RED}, ${BLUE})`,
    backgroundRepeat: 'no-repeat',
    backgroundSize: '7px calc(100% - 4px)',
    backgroundPosition: '2px 50%',
  });
  expect(JSON.stringify(stripe)).toContain('M12,22H19V38H12V22Z');
});
