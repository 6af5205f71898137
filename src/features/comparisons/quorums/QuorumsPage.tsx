/** An editor for quorum systems that shows their intersection, resilience and load. */
import { scaleLinear } from 'd3-scale';
import { type ReactElement, useEffect, useMemo, useState } from 'react';
import { Button } from '../../../views/ui/Button.tsx';
import { Header } from '../../../app/shell/Header.tsx';
import { type Route, writeRoute } from '../../../playback/links/route.ts';
import { useTitle } from '../../../app/workbench/hooks.ts';
import {
  disjointPair,
  availability,
  fano,
  grid,
  load,
  majority,
  membersOf,
  MAX_SERVERS,
  disjointPairs,
  type Servers,
  smallest,
  survives,
  tree,
  weighted,
} from '../../../views/figures/quorum-system/quorums.ts';
import './quorums.css';
import { keepAddress } from '../../../app/shell/address.ts';
import { listInWords } from '../../../engine/words.ts';

const selectionText = (ids: readonly string[]): string =>
  ids.length === 0 ? 'Select the servers of a quorum.' : `${listInWords(ids)}:`;

const PRESET_LABELS = {
  majority: 'Majority',
  grid: 'Grid',
  votes: 'Weighted',
  tree: 'Tree',
  lines: 'Fano plane',
};

const describeDisjoint = (count: number): string =>
  count === 1 ? 'Two quorums do not intersect' : `${count} pairs of quorums do not intersect`;

const describeIntersection = (count: number): string =>
  count === 1
    ? 'There is only one quorum, so every operation uses the same servers.'
    : 'Every read reaches a server that received the last completed write.';

const idsOf = (set: Servers): readonly string[] => membersOf(set).map((i) => `S${i + 1}`);
/** The first server has three votes and the others have one. */
const votes = (n: number): readonly Servers[] =>
  weighted(Array.from({ length: n }, (_, i) => (i === 0 ? 3 : 1)));

type Preset = keyof typeof PRESET_LABELS;

const presets: Readonly<Record<Preset, (n: number) => readonly Servers[]>> = {
  majority: (n) => majority(n),
  grid: (n) => grid(n),
  votes,
  tree: (n) => tree(n),
  lines: () => fano(),
};

/** Reads the server count (`7`) and the quorums as bit sets (`7.26.44`). */
function readBoard({ servers, groups }: Extract<Route, { page: 'quorums' }>): Board {
  const n = Math.min(MAX_SERVERS, Math.max(3, Number(servers) || 5));
  const sets = groups?.split('.').map(Number) ?? [];
  const isRead = sets.length > 0 && sets.every((set) => Number.isInteger(set) && set > 0 && set < 1 << n);
  return { n, quorums: isRead ? smallest(sets) : majority(n) };
}

interface Board {
  readonly n: number;
  readonly quorums: readonly Servers[];
}

export function QuorumsPage({
  route,
}: {
  readonly route: Extract<Route, { page: 'quorums' }>;
}): ReactElement {
  const [{ n, quorums }, setBoard] = useState(() => readBoard(route));
  const [draft, setDraft] = useState<Servers>(0);
  useTitle('Design a quorum system');
  useEffect(() => {
    return keepAddress(writeRoute({ page: 'quorums', servers: String(n), groups: quorums.join('.') }));
  }, [n, quorums]);
  const change = (next: Partial<Board>): void => {
    setBoard((was) => ({ ...was, ...next }));
    setDraft(0);
  };
  const count = (next: number): void => change({ n: next, quorums: majority(next) });
  return (
    <>
      <Header section="Lab" crumbs={['Design a quorum system']} />
      <main className="quorums" id="main">
        <section className="quorums-board" aria-label="Servers and quorums">
          <QuorumFigure n={n} quorums={quorums} draft={draft} onPress={(i) => setDraft(draft ^ (1 << i))} />
          <p className="hstack quorums-draft">
            <span aria-live="polite">{selectionText(idsOf(draft))}</span>
            <Button
              variant="primary"
              disabled={draft === 0}
              onClick={() => change({ quorums: smallest([...quorums, draft]) })}
            >
              Add quorum
            </Button>
          </p>
          <ul className="quorums-list">
            {quorums.map((quorum) => (
              <li key={quorum}>
                <Button
                  variant="quiet"
                  aria-label={`Remove ${listInWords(idsOf(quorum))}`}
                  onClick={() => change({ quorums: quorums.filter((other) => other !== quorum) })}
                >
                  {idsOf(quorum).join(' ')} ×
                </Button>
              </li>
            ))}
          </ul>
          <p className="hstack quorums-tools">
            <span className="label">Presets</span>
            {(Object.keys(presets) as Preset[])
              .filter((preset) => preset !== 'lines' || n === 7)
              .map((preset) => (
                <Button key={preset} onClick={() => change({ quorums: presets[preset](n) })}>
                  {PRESET_LABELS[preset]}
                </Button>
              ))}
            <Button onClick={() => change({ quorums: [] })}>Clear</Button>
            <span className="hstack quorums-count" role="group" aria-label="Servers">
              <Button onClick={() => count(n - 1)} disabled={n === 3} aria-label={`${n - 1}`}>
                −
              </Button>
              <output>{n}</output>
              <Button onClick={() => count(n + 1)} disabled={n === MAX_SERVERS} aria-label={`${n + 1}`}>
                +
              </Button>
            </span>
          </p>
        </section>
        <div className="quorums-words">
          <h1>Design a quorum system</h1>
          <p>Choose the sets of servers that count as quorums. Every two quorums must intersect.</p>
          <Verdict quorums={quorums} />
          <Worth n={n} quorums={quorums} />
        </div>
      </main>
    </>
  );
}

/** The size of the SVG view box. */
const SIZE = 600;
/** Only the last quorums are drawn, because more would be unreadable. */
const DRAWN = 10;

/** The position of server i: on a ring, in a grid for nine, or as the Fano plane for seven. */
function placeOf(i: number, n: number): readonly [x: number, y: number] {
  if (n === 9) return [110 + 190 * (i % 3), 110 + 190 * Math.floor(i / 3)];
  if (n === 7) {
    const corner = (k: number): readonly [number, number] => {
      const angle = ((k * 120 - 90) * Math.PI) / 180;
      return [300 + 245 * Math.cos(angle), 335 + 245 * Math.sin(angle)];
    };
    const between = (a: number, b: number): readonly [number, number] => [
      (corner(a)[0] + corner(b)[0]) / 2,
      (corner(a)[1] + corner(b)[1]) / 2,
    ];
    return [
      corner(0),
      corner(2),
      corner(1),
      between(0, 2),
      between(1, 2),
      between(0, 1),
      [300, 335] as const,
    ][i]!;
  }
  const angle = ((i * 360) / n - 90) * (Math.PI / 180);
  return [300 + 225 * Math.cos(angle), 300 + 225 * Math.sin(angle)];
}

/** The shortest path through a quorum's servers. */
function strokeThrough(set: Servers, n: number): string {
  const places = membersOf(set).map((i) => placeOf(i, n));
  const far = (a: readonly [number, number], b: readonly [number, number]): number =>
    Math.hypot(a[0] - b[0], a[1] - b[1]);
  const ways = places.map((start) => {
    const way = [start];
    const left = places.filter((place) => place !== start);
    while (left.length > 0) {
      left.sort((a, b) => far(a, way.at(-1)!) - far(b, way.at(-1)!));
      way.push(left.shift()!);
    }
    return way;
  });
  const lengthOf = (way: readonly (readonly [number, number])[]): number =>
    way.reduce((sum, place, i) => (i === 0 ? 0 : sum + far(place, way[i - 1]!)), 0);
  const [best] = ways.sort((a, b) => lengthOf(a) - lengthOf(b));
  // A single server gets a dot.
  return best!.map(([x, y], i) => `${i ? 'L' : 'M'}${x} ${y}`).join('') + (best!.length === 1 ? 'h0.1' : '');
}

interface QuorumFigureProps extends Board {
  readonly draft: Servers;
  readonly onPress: (server: number) => void;
}

function QuorumFigure({ n, quorums, draft, onPress }: QuorumFigureProps): ReactElement {
  const miss: readonly Servers[] = disjointPair(quorums) ?? [];
  const drawn = [...new Set([...quorums.slice(-DRAWN), ...miss])];
  return (
    <div className="quorums-figure">
      <svg viewBox={`0 0 ${SIZE} ${SIZE}`} aria-hidden="true">
        {drawn.map((quorum) => (
          <path
            key={quorum}
            className={miss.includes(quorum) ? 'quorums-stroke quorums-disjoint' : 'quorums-stroke'}
            style={{ color: `var(--epoch-${(quorums.indexOf(quorum) % 7) + 1}-tint)` }}
            d={strokeThrough(quorum, n)}
          />
        ))}
        {draft !== 0 && <path className="quorums-stroke quorums-new" d={strokeThrough(draft, n)} />}
      </svg>
      {Array.from({ length: n }, (_, i) => {
        const [x, y] = placeOf(i, n);
        return (
          <button
            key={i}
            type="button"
            className="quorums-server"
            style={{ left: `${(100 * x) / SIZE}%`, top: `${(100 * y) / SIZE}%` }}
            aria-pressed={(draft & (1 << i)) !== 0}
            onClick={() => onPress(i)}
          >
            S{i + 1}
          </button>
        );
      })}
    </div>
  );
}

function Verdict({ quorums }: Pick<Board, 'quorums'>): ReactElement {
  const miss = disjointPair(quorums);
  const isBad = quorums.length === 0 || miss !== undefined;
  return (
    <div className={isBad ? 'quorums-verdict quorums-bad' : 'quorums-verdict'} role="status">
      <h2>
        {quorums.length === 0
          ? 'No quorums yet'
          : miss
            ? describeDisjoint(disjointPairs(quorums))
            : 'Every two quorums intersect'}
      </h2>
      <p>
        {quorums.length === 0
          ? 'Add a quorum or choose a preset.'
          : miss
            ? `If C1 writes to ${listInWords(idsOf(miss[0]))}, and C2 reads from ${listInWords(idsOf(miss[1]))}, the read misses the write.`
            : describeIntersection(quorums.length)}
      </p>
    </div>
  );
}

/** Formats a load as a simple fraction if possible. */
function asFraction(share: number): string {
  for (let below = 1; below <= 60; below++)
    if (Math.abs(share * below - Math.round(share * below)) < 1e-6)
      return `${Math.round(share * below)}/${below}`;
  return share.toFixed(2);
}

const POINTS = Array.from({ length: 26 }, (_, i) => i / 50);

function Worth({ n, quorums }: Board): ReactElement {
  const [down, setDown] = useState(20);
  const usual = useMemo(() => majority(n), [n]);
  const curves = useMemo(
    () =>
      [
        ['yours', quorums, 'var(--bad)'],
        ['majority', usual, 'var(--accent)'],
        ['one server', [1], 'var(--mute)'],
      ].map(([name, system, ink]) => ({
        name: name as string,
        system: system as readonly Servers[],
        ink: ink as string,
        points: POINTS.map((chance) => availability(system as readonly Servers[], n, chance)),
      })),
    [n, quorums, usual],
  );
  const [width, height] = [400, 190];
  const x = scaleLinear([0, 0.5], [38, width - 10]);
  const y = scaleLinear([0.5, 1], [height - 26, 10]).clamp(true);
  return (
    <>
      <table className="quorums-weight">
        <thead>
          <tr>
            <td />
            <th scope="col">yours</th>
            <th scope="col">majority</th>
          </tr>
        </thead>
        <tbody>
          <tr>
            <th
              scope="row"
              title="The share of requests that the busiest server handles when quorums are chosen optimally."
            >
              Load
            </th>
            <td>{quorums.length === 0 ? '–' : asFraction(load(quorums, n))}</td>
            <td>{asFraction(load(usual, n))}</td>
          </tr>
          <tr>
            <th scope="row">Resilience: crashes tolerated</th>
            <td>{survives(quorums, n)}</td>
            <td>{survives(usual, n)}</td>
          </tr>
        </tbody>
      </table>
      <h2 id="often">Availability</h2>
      <svg className="quorums-plot" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        {[0.5, 0.75, 1].map((share) => (
          <g key={share}>
            <path className="quorums-rule" d={`M38 ${y(share)}H${width - 10}`} />
            <text x="30" y={y(share)} dy="0.35em" textAnchor="end">
              {100 * share}
            </text>
          </g>
        ))}
        {[0, 0.1, 0.2, 0.3, 0.4, 0.5].map((chance) => (
          <text key={chance} x={x(chance)} y={height - 8} textAnchor="middle">
            {Math.round(100 * chance)}
          </text>
        ))}
        <path className="quorums-here" d={`M${x(down / 100)} 6V${height - 26}`} />
        {curves.toReversed().map(({ name, points, ink }) => (
          <path
            key={name}
            className="quorums-curve"
            style={{ color: ink }}
            d={points.map((share, i) => `${i ? 'L' : 'M'}${x(POINTS[i]!)} ${y(share)}`).join('')}
          />
        ))}
      </svg>
      <label className="quorums-chance">
        <input
          type="range"
          min="0"
          max="50"
          value={down}
          onChange={(event) => setDown(Number(event.target.value))}
        />
        <span className="detail">{down} % probability that a server is down</span>
      </label>
      <dl className="quorums-shares">
        {curves.map(({ name, system, ink }) => (
          <div key={name} style={{ color: ink }}>
            <dt>{name}</dt>
            <dd>{`${(100 * availability(system, n, down / 100)).toFixed(1)} %`}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
