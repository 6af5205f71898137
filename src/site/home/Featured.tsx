/** Three lessons to start from, each with a sketch of its subject. */
import type { ReactElement } from 'react';
import type { LessonCard } from '../../course/lesson/course/catalog.ts';
import { hueOf } from '../../views/shared/drawing/epoch.ts';
import { Cell } from '../../views/shared/value/Cell.tsx';
import './featured.css';

function Arrow({
  from: [x, y],
  to: [toX, toY],
  tone,
}: {
  readonly from: readonly [number, number];
  readonly to: readonly [number, number];
  readonly tone: string;
}): ReactElement {
  const length = Math.hypot(toX - x, toY - y);
  const angle = (Math.atan2(toY - y, toX - x) * 180) / Math.PI;
  return (
    <path
      d={`M0 0H${length}m-6-3 6 3-6 3`}
      transform={`translate(${x} ${y}) rotate(${angle})`}
      stroke={`var(--${tone})`}
    />
  );
}

const generals = (
  <>
    {(
      [
        ['C', 160, 26, 'bad'],
        ['L1', 50, 96, 'accent'],
        ['L2', 270, 96, 'accent'],
      ] as const
    ).map(([name, x, y, tone]) => (
      <g key={name} transform={`translate(${x} ${y})`}>
        <path
          d="M-27 18 0-16 27 18ZM0-16v-9l10 3-10 3"
          fill={`var(--${tone}-tint)`}
          stroke={`var(--${tone})`}
        />
        <text y={12}>{name}</text>
      </g>
    ))}
    <Arrow from={[128, 46]} to={[70, 84]} tone="bad" />
    <Arrow from={[192, 46]} to={[250, 84]} tone="bad" />
    <Arrow from={[234, 106]} to={[86, 106]} tone="accent" />
    <text x={72} y={54}>
      “Attack”
    </text>
    <text x={252} y={54}>
      “Retreat”
    </text>
    <text x={160} y={98}>
      “C said retreat”
    </text>
  </>
);

const paxos = (
  <>
    {['P1', 'A1', 'A2', 'A3'].map((name, row) => (
      <g key={name} transform={`translate(0 ${30 + row * 27})`}>
        <text x={10} y={4}>
          {name}
        </text>
        <path d="M24 0H318" stroke="var(--line-strong)" opacity={0.5} />
      </g>
    ))}
    {['Prepare', 'Promise', 'Accept', 'Accepted'].map((name, phase) => (
      <g key={name} transform={`translate(${32 + phase * 72} 0)`}>
        <text x={30} y={16}>
          {name}
        </text>
        {[57, 84, 111].map((y, i) => (
          <Arrow
            key={y}
            from={[0, phase % 2 ? y : 30]}
            to={phase % 2 ? [40 + i * 11, 30] : [62, y]}
            tone={phase < 2 ? 'accent' : 'ok'}
          />
        ))}
      </g>
    ))}
  </>
);

const raft = (
  <div className="featured-logs" aria-hidden="true">
    {[
      [1, 1, 2, 3, 3, 3],
      [1, 1, 2, 2, 2],
      [1, 1],
    ].map((terms, row) => (
      <div key={row}>
        {row === 0 ? 'Leader' : 'Follower'}
        {terms.map((term, i) => (
          <Cell
            key={i}
            cell={{
              text: '',
              corner: String(term),
              hue: hueOf(term),
              marks: row === 1 && i > 2 ? ['deleted'] : [],
            }}
          />
        ))}
      </div>
    ))}
  </div>
);

const drawing = (sketch: ReactElement): ReactElement => (
  <svg viewBox="0 0 320 120" aria-hidden="true">
    {sketch}
  </svg>
);

const FEATURED = [
  {
    id: 'generals-camp',
    title: 'Byzantine generals',
    says: 'How can loyal generals agree when a traitor tells each a different story?',
    sketch: drawing(generals),
  },
  {
    id: 'paxos-four-phases',
    title: 'Paxos phases',
    says: 'Follow one ballot from Prepare to a chosen value, a message at a time.',
    sketch: drawing(paxos),
  },
  {
    id: 'raft-log-repair',
    title: 'Raft log repair',
    says: 'Crashes leave the logs in a mess. Watch the leader make them match again.',
    sketch: raft,
  },
];

export function Featured({ lessons }: { readonly lessons: readonly LessonCard[] }): ReactElement {
  return (
    <section className="featured" aria-label="Featured lessons">
      {FEATURED.map(({ id, title, says, sketch }) => {
        const card = lessons.find((lesson) => lesson.id === id);
        return (
          card && (
            <a key={id} href={`#/lesson/${id}`}>
              <h2>
                {title} <span className="detail">{card.minutes} min</span>
              </h2>
              {sketch}
              <p className="prose-text">{says}</p>
            </a>
          )
        );
      })}
    </section>
  );
}
