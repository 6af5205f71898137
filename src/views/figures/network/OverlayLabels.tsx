/** The network figure's quorum labels and heal button. */
import { memo, type ReactElement } from 'react';
import { useMarks } from '../../shared/subject/marks.ts';
import type { ArrangedFigure } from '../../shared/arrows/arrangement.ts';
import type { NetworkLayout, NodePlace } from './layout.ts';
import { loopClasses, wordsRoom } from './loop-shape.ts';
import type { NetworkScene } from './scene.ts';

interface Props {
  readonly scene: NetworkScene;
  readonly layout: NetworkLayout;
  readonly moves: ArrangedFigure['moves'];
  readonly onHeal?: () => void;
}

/** The space that the heal button needs, in px. */
const HEAL_BUTTON = { width: 152, height: 48 };

/** Chooses a free corner for the button, preferring lower right, then upper right. */
function cornerOf({ width, height, places, rows }: NetworkLayout): string {
  if (rows) return 'heal-button';
  const reach = [...places.values()].filter(({ at, radius, caption }) => {
    const right = caption === 'right' || caption === 'above-right' ? radius + 92 : Math.max(radius, 54);
    return at.x + right > width - HEAL_BUTTON.width;
  });
  const below = ({ at, radius, caption }: NodePlace) => at.y + radius + (caption === 'below' ? 64 : 0);
  if (!reach.some((place) => below(place) > height - HEAL_BUTTON.height)) return 'heal-button';
  const isFree = reach.every(({ at, radius }) => at.y - radius > HEAL_BUTTON.height);
  return isFree ? 'heal-button heal-button-above' : 'heal-button heal-button-aside';
}

const LoopWords = memo(function LoopWords({
  loops,
  layout,
  moves,
}: Pick<NetworkScene, 'loops'> & Pick<Props, 'layout' | 'moves'>): ReactElement {
  return (
    <>
      {(layout.small ? [] : loops).map((loop) => (
        <p
          key={loop.key}
          className={`loop-words loop-words-${loop.tone}${loop.written ? ' loop-words-written' : layout.tight ? ' loop-words-tight' : ''}`}
          style={{
            ...moves[loop.key],
            borderStyle: loop.isDashed ? 'dashed' : undefined,
            left: loop.wordsAt.x,
            top: loop.wordsAt.y,
            maxWidth: wordsRoom(loop, layout),
            transform: `translate(${loop.written === 'start' ? '0' : loop.written === 'end' ? '-100%' : '-50%'}, ${loop.written ? '0' : '-50%'})`,
          }}
        >
          {loop.decides && <span aria-hidden="true">{loop.tone === 'bad' ? '✕' : '✓'} </span>}
          {loop.says}
        </p>
      ))}
    </>
  );
});

/** Drops a last word that all the names share: "X=1 quorum" and "X=2 quorum" become "X=1" and "X=2". */
function shortNames(names: readonly string[]): readonly string[] {
  const endings = new Set(names.map((name) => / \S+$/.exec(name)?.[0]));
  const [ending] = endings;
  return endings.size === 1 && ending ? names.map((name) => name.slice(0, -ending.length)) : names;
}

/** A compact figure has no quorum labels, so a key names its outlines if there are several. Without `onHeal` there is no heal button. */
export function OverlayLabels({ scene, layout, moves, onHeal }: Props): ReactElement {
  const isInvited = useMarks().invited?.heals === true;
  const hasCuts = scene.partitionLines.length > 0 || scene.links.some((link) => link.state.startsWith('cut'));
  const names = shortNames(scene.loops.map(({ says }) => says.split(':')[0]!));
  return (
    <>
      <LoopWords loops={scene.loops} layout={layout} moves={moves} />
      {layout.small && scene.loops.length > 1 && (
        <p className="loop-key" aria-hidden="true">
          {scene.loops.map((loop, i) => (
            <span key={loop.key}>
              <svg className={loopClasses(loop)} width="22" height="8">
                <path className="loop-sample" d="M2 4H20" />
              </svg>
              {names[i]}
            </span>
          ))}
        </p>
      )}
      {hasCuts && onHeal && (
        <button
          type="button"
          className={cornerOf(layout)}
          data-invited={isInvited || undefined}
          onClick={onHeal}
        >
          {layout.tight ? 'Heal' : 'Heal the network'}
        </button>
      )}
    </>
  );
}
