/** A selectable general with a tent, name and received values. */
import type { CSSProperties, KeyboardEvent, ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { Moving, Presence } from '../../ui/Moving.tsx';
import { hueStyle } from '../../shared/drawing/epoch.ts';
import { memoByShape } from '../../shared/drawing/memo.ts';
import { boxStyle } from './box.ts';
import { coatOf } from './coat.ts';
import type { ReceivedChip, GeneralShape } from './general-shape.ts';
import { Person } from './Person.tsx';
import { type Detail, type GeneralPlace, nameSideOf } from './general-place.ts';

interface Props {
  readonly general: GeneralShape;
  readonly detail: Detail;
  readonly selected: boolean;
  readonly marked: boolean;
  readonly isInvited: boolean;
  readonly pickable: boolean;
  /** The one general that Tab reaches; arrow keys go on from there. */
  readonly tabStop: boolean;
  readonly onPress: (id: NodeId) => void;
  readonly onPoint: (id: NodeId) => void;
  readonly onNavigate: (id: NodeId, event: KeyboardEvent) => void;
}

const placementClasses = ({ words }: GeneralPlace, side: number): readonly string[] => [
  words === 'stacked' ? 'camp-stacked' : 'camp-beside',
  side > 0 ? 'camp-rightward' : 'camp-leftward',
];

function ChipMark({ chip }: { readonly chip: ReceivedChip }): ReactElement {
  return (
    <span translate="no" className="chip camp-chip" style={hueStyle(chip.hue)}>
      {chip.count > 1 && (
        <b>
          {chip.count}
          <span className="camp-times">×</span>
        </b>
      )}{' '}
      {chip.text}
    </span>
  );
}

function Chips({ chips, more }: Pick<GeneralShape, 'chips' | 'more'>): ReactElement {
  return (
    <span className="camp-chips">
      {chips.map((chip, i) => (
        <ChipMark key={i} chip={chip} />
      ))}
      {more > 0 && <span className="detail">+{more}</span>}
    </span>
  );
}

function Head({ general }: { readonly general: GeneralShape }): ReactElement {
  const { plot, thought, decision } = general;
  const hasChips = general.chips.length > 0 && !general.hasTallyBelow;
  const thinks = hasChips || thought !== '';
  const names = ['camp-mind', ...placementClasses(plot, plot.facing)];
  return (
    <div className={names.join(' ')} style={boxStyle(plot.head)} aria-hidden="true">
      <Presence initial={false}>
        {decision && (
          <Moving
            translate="no"
            as="span"
            key={`decision ${decision.text}`}
            className="camp-banner"
            style={hueStyle(decision.hue)}
            // It only fades, because labels are placed around it at once.
            initial={{ opacity: 0 }}
            animate={{ opacity: 1 }}
            exit={{ opacity: 0 }}
            transition={{ duration: 0.25, ease: 'easeOut' }}
          >
            {decision.text}
          </Moving>
        )}
      </Presence>
      {thinks && (
        <span className="camp-head-words">
          {thought !== '' && (
            <span className="camp-thought">
              {thought}
              <i className="camp-puffs" />
            </span>
          )}
          {hasChips && <Chips {...general} />}
        </span>
      )}
    </div>
  );
}

function GeneralView({
  general,
  detail,
  selected,
  marked,
  isInvited,
  pickable,
  tabStop,
  onPress,
  onPoint,
  onNavigate,
}: Props): ReactElement {
  const { id, plot, up, traitor, isFaulty, role, decision, isHighlighted, says } = general;
  const names = ['camp-general', `camp-${detail}`];
  if (!up) names.push('camp-down');
  if (traitor) names.push('camp-traitor');
  if (isFaulty) names.push('camp-faulty');
  if (selected) names.push('camp-selected');
  if (marked) names.push('camp-marked');
  if (pickable) names.push('camp-pickable');
  if (isHighlighted) names.push('camp-highlighted');
  const style = { '--coat': coatOf(plot.index), '--scale': plot.scale } as CSSProperties;
  const hasHead = detail !== 'least' && detail !== 'initials';
  const decided = decision && !traitor && !isFaulty && up && (
    <span translate="no" className="chip camp-chip camp-decided" style={hueStyle(decision.hue)}>
      {decision.text}
    </span>
  );
  const isInline = detail === 'initials' || (detail === 'least' && general.hasTallyBelow);
  const nameNames = ['camp-name', ...placementClasses(plot, nameSideOf(plot))];
  return (
    <div className={names.join(' ')} style={style}>
      <button
        type="button"
        className="camp-person"
        data-node={id}
        data-invited={isInvited || undefined}
        aria-label={says}
        aria-pressed={selected}
        tabIndex={tabStop ? 0 : -1}
        style={boxStyle(plot.sprite)}
        onClick={() => {
          onPress(id);
        }}
        onPointerEnter={() => onPoint(id)}
        onFocus={() => onPoint(id)}
        onKeyDown={(event) => {
          onNavigate(id, event);
        }}
      >
        <Person index={plot.index} scale={plot.scale} facing={plot.facing} up={up} traitor={traitor} />
      </button>
      <div className={nameNames.join(' ')} style={boxStyle(plot.name)} aria-hidden="true">
        <b translate="no">
          {id}
          {isInline && decided}
        </b>
        {!hasHead && !isInline && decided ? (
          decided
        ) : (!hasHead || general.hasTallyBelow) && role === '' && general.chips.length > 0 ? (
          <Chips {...general} />
        ) : (
          role !== '' && <span className="camp-role detail">{role}</span>
        )}
      </div>
      {hasHead && <Head general={general} />}
    </div>
  );
}

/** A general; rerenders only when its shape or its selection changes. */
export const General = memoByShape(GeneralView, 'general');
