/** What a liar will tell each node, with every choice one press away. */
import type { ReactElement } from 'react';
import { adversaryOf } from '../../engine/equivocation.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';

interface LieChoicesProps {
  readonly player: Player;
  readonly world: World;
  readonly node: NodeId;
  /** Offers only that many words, besides silence and those that some liar uses. */
  readonly most?: number | undefined;
}

export function LieChoices({ player, world, node, most = Infinity }: LieChoicesProps): ReactElement | null {
  if (!(node in world.byzantine)) return null;
  const adversary = adversaryOf(player.protocol);
  const statements = adversary.statements(world, node);
  if (statements.length === 0) return null;
  const inUse = new Set([
    ...Object.keys(world.byzantine).flatMap((id) => adversary.statements(world, id).map(({ now }) => now)),
    ...(player.protocol.viewModel.nodeDisplay(nodeOf(world, node), world).received ?? []).map(
      ({ text }) => text,
    ),
  ]);
  const isAboutOne = statements.every(({ about }) => about === statements[0]!.about);
  return (
    <div className="lie-choices" role="group" aria-label="What it will send">
      {statements.map(({ to, about, now, choices, instead }) => {
        const label = about === undefined ? `To ${to}` : `To ${to} about ${about}`;
        return (
          <div key={label} role="group" aria-label={label}>
            <span aria-hidden="true">{isAboutOne ? `To ${to}` : label}</span>
            <div className="picture-switch">
              {[
                ...new Set([...choices.filter((word, i) => i < most || inUse.has(word)), now, undefined]),
              ].map((word) => (
                <button
                  key={word ?? ''}
                  type="button"
                  aria-pressed={word === now}
                  onClick={() => word !== now && player.act({ kind: 'turn', node, way: instead(word) })}
                >
                  {word ?? 'nothing'}
                </button>
              ))}
            </div>
          </div>
        );
      })}
    </div>
  );
}
