/** Draws membership: the configurations in words, and a veil over the servers that have no vote. */
import type { ReactElement } from 'react';
import type { PartMove } from '../../shared/arrows/arrangement.ts';
import { memoByShape } from '../../shared/drawing/memo.ts';
import { hasFlatLabels, type RingMembers } from './configurations.ts';
import type { NetworkLayout } from './layout.ts';
import './members.css';

interface Props {
  /** Where the key stands. Undefined if there is none. */
  readonly keyPlace: PartMove | undefined;
  readonly display: RingMembers | undefined;
  readonly layout: NetworkLayout;
}

function MembersView({ display, layout, keyPlace }: Props): ReactElement | null {
  if (!display) return null;
  return (
    <>
      <svg className="members-veil" width={layout.width} height={layout.height} aria-hidden="true">
        {display.withoutVote.map(({ at, radius }) => (
          <circle key={`${at.x} ${at.y}`} cx={at.x} cy={at.y} r={radius + 9} />
        ))}
      </svg>
      {display.others.map(({ node, at, text, says }) => (
        <span
          key={node}
          className={text === '' ? undefined : 'members-own'}
          data-flat={hasFlatLabels(layout) || undefined}
          style={{ left: at.x, top: at.y }}
        >
          <span aria-hidden="true">{text}</span>
          <span className="visually-hidden">{says}</span>
        </span>
      ))}
      {keyPlace && display.lines.length > 0 && (
        <ul style={keyPlace} className="members-key" aria-label="Members">
          {display.lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
    </>
  );
}

/** Rerenders only when something about it changes. */
export const Members = memoByShape(MembersView, 'display', 'keyPlace');
