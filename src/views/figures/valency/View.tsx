/**
 * The valency view for FLP: the user chooses the delivery order among three processes. The protocol computes the
 * reachable decisions exhaustively.
 */
import { type CSSProperties, type ReactElement, useMemo, useRef } from 'react';
import { plural } from '../../../engine/words.ts';
import { isPaused } from '../../../engine/node-faults.ts';
import { findInFlight } from '../../../engine/world.ts';
import { Button } from '../../ui/Button.tsx';
import { useMarks } from '../../shared/subject/marks.ts';
import { Partition } from '../../shared/partition/Partition.tsx';
import { useSize } from '../../shared/drawing/size.ts';
import { type NetworkProps, useNetworkInput } from '../../shared/input/network-input.ts';
import { isSideBySide, messagePlace, valencyLayout } from './layout.ts';
import { verdictOf } from './verdict.ts';
import './view.css';

/** A configuration's valency, also used as a CSS class. `open` means bivalent. */
type ValencyClass = 'open' | 'unknown' | 'zero' | 'one';

const valencyOf = (ends: readonly string[]): ValencyClass =>
  ends.length > 1 ? 'open' : ends[0] === '0' ? 'zero' : ends[0] === '1' ? 'one' : 'unknown';

const INTO: Readonly<Record<ValencyClass, string>> = {
  open: 'bivalent',
  unknown: '',
  zero: '0-valent',
  one: '1-valent',
};

const at = ({ x, y }: { readonly x: number; readonly y: number }): CSSProperties => ({
  translate: `${x.toFixed(1)}px ${y.toFixed(1)}px`,
});

/** In px. A lower figure has no room for both the cube and its footer. */
const LOW = 360;

/** Fills its container. */
export function ValencyView(props: NetworkProps): ReactElement {
  const { moment, viewModel, selection, pickable, onAct, isTask } = props;
  const { world } = moment;
  const marks = useMarks();
  const root = useRef<HTMLDivElement>(null);
  const foot = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const footSize = useSize(foot, (picture) => ({ ...picture, height: isSideBySide(picture) ? 44 : 84 }));
  // As in any picture, a figure that names only nodes leaves the messages out.
  const { subject } = marks;
  const isStateAlone =
    !isTask && subject?.isNamed && subject.nodes.length > 0 && subject.messages.length === 0;
  // A lesson's text can say what happens, and in a low picture the cube needs the room.
  const isLow = marks.step !== undefined && size !== undefined && !isSideBySide(size) && size.height < LOW;
  const isBare = isLow || isStateAlone === true || isTask === true;
  const { ids } = world.setup.cluster;
  const valency = useMemo(() => viewModel.valency?.(world), [viewModel, world]);
  const layout = useMemo(
    () =>
      size && footSize && size.width > 0 && size.height > 0
        ? valencyLayout(
            size,
            footSize.height,
            ids,
            (valency?.initialStates ?? []).map(({ inputs }) => inputs),
          )
        : undefined,
    // The eight initial configurations never change.
    [size, footSize, ids, valency?.initialStates],
  );
  const { stop, press, walk } = useNetworkInput(root, ids, props);
  // Obsolete messages are delivered first; they have no effect.
  const deliver = (id: number): void =>
    onAct(
      ...[...(isTask ? [] : (valency?.late ?? [])), id].map(
        (message) => ({ kind: 'deliver', message }) as const,
      ),
    );
  const begin = (): void => onAct({ kind: 'again' });

  const messageShapes =
    layout && valency && !isStateAlone
      ? valency.choices.map(({ message, reachable, effect }) => {
          const letter = findInFlight(world, message)!;
          const look = viewModel.messageDisplay(letter, world);
          const action = isTask ? effect : undefined;
          const fate = valencyOf(valency.isDecided || action ? [] : reachable);
          return {
            message,
            fate,
            caption: action ? `→ ${action}` : INTO[fate],
            spoken: action ? `${letter.to} will ${action}` : INTO[fate] && `the result is ${INTO[fate]}`,
            look,
            from: letter.from,
            ...messagePlace(layout, letter.from, letter.to),
          };
        })
      : [];

  return (
    <div
      ref={root}
      role="group"
      aria-label={`The network between ${ids.join(', ')}; ${plural(world.inFlight.length, 'message')} in flight`}
      className={`valency${layout?.isRoomy ? '' : ' valency-small'}${size && !isSideBySide(size) ? ' valency-upright' : ''}${isBare ? ' valency-bare' : ''}`}
    >
      {layout && valency && (
        <>
          <svg className="valency-lines" width={layout.width} height={layout.height} aria-hidden="true">
            {[...layout.edges, layout.fold].map(([a, b], i) => (
              <path key={i} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />
            ))}
            {layout.isRoomy &&
              [...layout.people.values()].map((a, i, all) => {
                const b = all[(i + 1) % all.length]!;
                return <path key={`way ${i}`} d={`M${a.x} ${a.y}L${b.x} ${b.y}`} />;
              })}
            <defs>
              <marker
                id="valency-tip"
                viewBox="0 0 8 8"
                refX="7"
                refY="4"
                markerWidth="8"
                markerHeight="8"
                orient="auto"
              >
                <path className="valency-tip" d="M1 1 7 4 1 7" />
              </marker>
            </defs>
            {messageShapes.map(({ message, arrow: [a, b] }) => (
              <path
                key={message}
                className="valency-arrow"
                markerEnd="url(#valency-tip)"
                d={`M${a.x} ${a.y}L${b.x} ${b.y}`}
              />
            ))}
          </svg>
          <ul className="valency-cube" aria-label="Initial configurations and their valency">
            {valency.initialStates.map(({ inputs, reachable }, i) => {
              const isHere = inputs.join() === valency.values.join();
              const fate = valencyOf(reachable);
              return (
                <li
                  key={inputs.join('')}
                  className={`valency-corner valency-${fate}${isHere ? ' valency-here' : ''}`}
                  style={{ ...at(layout.corners[i]!), '--size': `${layout.corner * 2}px` } as CSSProperties}
                  aria-current={isHere || undefined}
                >
                  {inputs.join('')}
                  <small>{` ${INTO[fate]}`}</small>
                </li>
              );
            })}
          </ul>
          {world.nodes.map((node) => {
            const { id, up } = node;
            const display = viewModel.nodeDisplay(node, world);
            const names = ['valency-person'];
            if (!up) names.push('valency-down');
            if (marks.nodes.has(id)) names.push('valency-marked');
            if (selection?.kind === 'node' && selection.id === id) names.push('valency-selected');
            if (pickable?.nodes.includes(id)) names.push('valency-pickable');
            const fault = up
              ? isPaused(node)
                ? 'paused'
                : display.role === 'inactive'
                  ? display.role
                  : undefined
              : 'crashed';
            const lines = display.card?.map(({ text }) => text) ?? [];
            const label = isTask ? marks.subject?.nodes.find((one) => one.node === id)?.label : undefined;
            return (
              <button
                key={id}
                type="button"
                data-node={id}
                className={names.join(' ')}
                style={{ ...at(layout.people.get(id)!), '--size': `${layout.person * 2}px` } as CSSProperties}
                aria-label={[id, ...lines, fault, label].filter(Boolean).join(', ')}
                tabIndex={id === stop ? 0 : -1}
                onClick={() => press(id)}
                onKeyDown={(event) => walk(id, event)}
              >
                <b translate="no">{id}</b>
                <span>{fault ?? (display.decision ? lines[1] : lines[0])}</span>
                {label && <span className="valency-label">{label}</span>}
              </button>
            );
          })}
          {messageShapes.map(({ message, fate, caption, spoken, look, from, place }) => (
            <button
              key={message}
              type="button"
              data-message={message}
              className={`valency-message valency-${fate}`}
              style={at(place)}
              aria-label={[look.says.replace(/\.$/, ''), spoken].filter(Boolean).join('; ')}
              onClick={() => deliver(message)}
            >
              <svg width="44" height="30" viewBox="0 0 44 30" aria-hidden="true">
                <path d="M1.5 1.5h41v27h-41Z" />
                <path className="valency-flap" d="M1.5 1.5 22 17 42.5 1.5" />
              </svg>
              <b>{layout.isRoomy ? look.glyph : `${from}: ${look.glyph}`}</b>
              <span>{caption}</span>
            </button>
          ))}
          <Partition {...props} {...{ root, layout }} />
        </>
      )}
      {valency && (
        <div ref={foot} className="valency-foot">
          <p className={isBare ? 'visually-hidden' : 'valency-says'} role="status">
            {verdictOf(valency) ?? (
              <span className="player-only">
                You are the scheduler, and decide which message arrives next.
              </span>
            )}
          </p>
          <span className="valency-tools flow player-only" inert={isTask}>
            <Button onClick={begin}>Reset</Button>
            <Button
              aria-pressed={valency.hasCoin}
              onClick={() => onAct({ kind: 'switch', rule: valency.coin, on: !valency.hasCoin })}
            >
              Coin flips
            </Button>
          </span>
        </div>
      )}
    </div>
  );
}
