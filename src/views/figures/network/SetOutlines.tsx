/** Draws membership: outlines around voting sets, faded non-members and a key. */
import { type CSSProperties, type ReactElement, useMemo } from 'react';
import type { ViewModel } from '../../../engine/view-model.ts';
import type { World } from '../../../engine/world.ts';
import { memoByShape } from '../../shared/drawing/memo.ts';
import { useCompleteViewModel } from '../../shared/drawing/complete-view-model.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { Moving, Presence } from '../../ui/Moving.tsx';
import { type SetOutlinesScene, setOutlinesScene } from './set-outlines.ts';
import type { NetworkLayout } from './layout.ts';
import './set-outlines.css';

/** Suspends until the view model has loaded. */
export function SetOutlines(props: {
  readonly world: World;
  readonly viewModel: ViewModel;
  readonly layout: NetworkLayout;
}): ReactElement | null {
  const { world, layout } = props;
  const viewModel = useCompleteViewModel(props.viewModel);
  const scene = useMemo(
    () => setOutlinesScene(viewModel.membership?.(world), world, layout),
    [viewModel, world, layout],
  );
  return <Drawn scene={scene} layout={layout} />;
}

interface DrawnProps {
  readonly scene: SetOutlinesScene | undefined;
  readonly layout: NetworkLayout;
}

function DrawnView({ scene, layout }: DrawnProps): ReactElement {
  const { width, height } = layout;
  const frame = { width, height, viewBox: `0 0 ${width} ${height}`, 'aria-hidden': true };
  return (
    <>
      <svg
        className={scene?.setOutlines.length ? 'set-outlines set-outlines-outlined' : 'set-outlines'}
        {...frame}
      >
        <Presence>
          {scene?.setOutlines.map(({ key, kind, path }) => (
            <Moving
              as="g"
              key={key}
              className={`set-outline set-outline-${kind}`}
              initial={{ opacity: 0 }}
              animate={{ opacity: 1 }}
              exit={{ opacity: 0 }}
              transition={{ duration: 0.25 }}
            >
              <path d={path} />
            </Moving>
          ))}
        </Presence>
      </svg>
      {scene && (
        <>
          <svg className="set-outlines set-outlines-over" {...frame}>
            {scene.outside.map(({ at, radius }) => (
              <circle
                key={`${at.x} ${at.y}`}
                className="set-outline-veil"
                cx={at.x}
                cy={at.y}
                r={radius + 9}
              />
            ))}
            {scene.learners.map(({ at, radius }) => (
              <circle
                key={`${at.x} ${at.y}`}
                className="set-outline-learner"
                cx={at.x}
                cy={at.y}
                r={radius + 12}
              />
            ))}
          </svg>
          {scene.others.map(({ node, at, radius, text, says }) => (
            <span key={node} className="set-outline-other" style={placeOf(at, radius, layout)}>
              <span aria-hidden="true">{text}</span>
              <span className="visually-hidden">{says}</span>
            </span>
          ))}
          <ul
            className={layout.wide ? 'set-outline-key' : 'set-outline-key set-outline-key-narrow'}
            aria-label="Members"
          >
            {scene.setOutlines.map(({ key, kind, name, needed }) => (
              <li key={key} className={`set-outline-key-${kind}`}>
                <i aria-hidden="true" /> <b>{name}</b>
                <span className="set-outline-key-more">: {needed}</span>
              </li>
            ))}
            {scene.words.map((words) => (
              <li key={words} className="set-outline-key-more">
                {words}
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

/** Rerenders only when something about it changes. */
const Drawn = memoByShape(DrawnView, 'scene');

/** The label height in px. */
const LABEL = 22;
/** From a node's center to the nearest label position that clears its text, in px. */
const BELOW_TEXT = 25;

/** Below the node, or beside it at the bottom edge of the figure. The compact layout's flatter label always fits below. */
const placeOf = (at: Point, radius: number, { height, small }: NetworkLayout): CSSProperties =>
  small || at.y + radius + 3 + LABEL / 2 <= height
    ? { left: at.x, top: Math.max(at.y + radius + (small ? 1 : 3), at.y + BELOW_TEXT) }
    : { left: at.x + radius - 6, top: at.y + radius - LABEL / 2, translate: '0 -50%' };
