/** The certificates panel: the signatures for one sequence number, by node and phase. */
import { memo, type ReactElement, useMemo, useRef } from 'react';
import { type Entrance, useEntrance } from '../entrance.ts';
import { hueStyle } from '../epoch.ts';
import { Dagger } from '../Dagger.tsx';
import { memoByShape } from '../memo.ts';
import { MANY, NodeName, NodeTable, type PanelProps } from '../Panel.tsx';
import {
  extentOf,
  type PhaseCell,
  type PlaceRow,
  type CertificatesScene,
  certificatesScene,
  type PlaceWord,
  type Signatures,
} from './scene.ts';
import { useSharedFocus } from './shared-focus.ts';
import './view.css';

export function CertificatesView(props: PanelProps): ReactElement | null {
  const { moment, before, protocol, viewpoint } = props;
  const extent = useMemo(() => extentOf(protocol, moment.world), [protocol, moment]);
  const { ref, peer, chosen, choose } = useSharedFocus(extent);
  const scene = useMemo(
    () => certificatesScene(protocol, moment.world, before?.world, { viewpoint, place: chosen, peer }),
    [protocol, moment, before, viewpoint, chosen, peer],
  );
  if (!scene) return null;
  const { place, places, newest, phases, rows, says, isLie } = scene;
  return (
    <NodeTable
      {...props}
      ref={ref}
      kind="places"
      title="Certificates"
      caption={`Sequence number ${place}: the messages each replica holds, by phase`}
      columns={
        <>
          <th scope="col">
            <Chooser places={places} newest={newest} place={place} onChoose={choose} />
          </th>
          {phases.map((phase) => (
            <th key={phase} scope="col">
              <Heading text={phase} short={initialsOf(phase)} />
            </th>
          ))}
          <th scope="col">
            <Heading text="executed" short="exec" />
          </th>
        </>
      }
      rows={rows.map((row) => (
        <tr key={row.node} className={row.up ? 'kept-row' : 'kept-row kept-row-down'}>
          <th scope="row">
            <NodeName id={row.node} />
          </th>
          <Cells row={row} columns={phases.length + 1} />
        </tr>
      ))}
      says={
        <p className={`kept-says aside ${isLie ? 'places-lie' : rows.length > MANY ? 'unseen' : ''}`}>
          {says}
        </p>
      }
    />
  );
}

/** `pre-prepare` becomes `PP`, as on its messages. */
const initialsOf = (phase: string): string => phase.replaceAll(/(\w)\w*\W*/g, '$1').toUpperCase();

/** A column heading that CSS abbreviates in a narrow table. */
function Heading({ text, short }: { readonly text: string; readonly short: string }): ReactElement {
  return (
    <span className="places-heading" data-short={short}>
      {text}
    </span>
  );
}

/** Selects the sequence number, by default the newest. */
function Chooser({
  places,
  newest,
  place,
  onChoose,
}: Pick<CertificatesScene, 'places' | 'newest' | 'place'> & {
  readonly onChoose: (place: number | undefined) => void;
}): ReactElement {
  const at = places.indexOf(place);
  const step = (to: number | undefined, says: string, sign: string) => (
    <button
      type="button"
      aria-label={says}
      data-pager
      disabled={to === undefined}
      onClick={() => onChoose(to === newest ? undefined : to)}
    >
      {sign}
    </button>
  );
  return (
    <span className="places-chooser">
      <b>
        <Heading text={`seq. ${place}`} short={`#${place}`} />
      </b>
      {places.length > 1 && (
        <>
          {step(places[at + 1], 'Previous sequence number', '‹')}
          {step(places[at - 1], 'Next sequence number', '›')}
        </>
      )}
    </span>
  );
}

function Word({ word }: { readonly word: PlaceWord }): ReactElement {
  return (
    <span className="chip" style={hueStyle(word.hue)}>
      {word.text}
    </span>
  );
}

function CellsView({ row, columns }: { readonly row: PlaceRow; readonly columns: number }): ReactElement {
  const { cells, executed, stories } = row;
  if (stories)
    return (
      <td colSpan={columns}>
        <span className="places-stories">
          <Dagger />
          {stories.length === 0 && <i className="aside">has sent nothing</i>}
          {stories.map((story) => (
            <span key={story.text}>
              <Word word={story} /> <i>{story.to}</i>{' '}
            </span>
          ))}
        </span>
      </td>
    );
  return (
    <>
      {cells.map((cell) => (
        <td key={cell.phase}>
          <Heard cell={cell} />
        </td>
      ))}
      <td className={executed?.tentative ? 'places-tentative' : undefined}>
        {executed ? <Word word={executed} /> : <span className="aside">·</span>}
        {executed?.tentative && <span className="unseen">tentative</span>}
      </td>
    </>
  );
}

const Cells = memoByShape(CellsView, 'row');

function Heard({ cell: { isWord, seals } }: { readonly cell: PhaseCell }): ReactElement {
  if (seals.length === 0) return <span className="aside">·</span>;
  return (
    <span className="places-heard">
      {seals.map((some) =>
        isWord ? <Word key={some.text} word={some} /> : <Row key={some.text} seals={some} />,
      )}
    </span>
  );
}

const STAMP: Entrance = {
  keyframes: [
    { opacity: 0, transform: 'scale(1.7)' },
    { opacity: 1, transform: 'scale(1)' },
  ],
  ms: 200,
};

const Seal = memo(function Seal({ id, fresh }: Signatures['by'][number]): ReactElement {
  const ref = useRef<HTMLSpanElement>(null);
  useEntrance(ref, fresh ? STAMP : undefined);
  return (
    <span ref={ref} className="seal" aria-hidden="true">
      <span className="seal-letter">{id.replace(/\d+$/, '')}</span>
      {/\d*$/.exec(id)?.[0]}
    </span>
  );
});

/** A row of signatures with placeholders for missing ones. A complete certificate is framed. */
function Row({
  seals: { by, missing, isCertificate, isConflicting, hue, says },
}: {
  readonly seals: Signatures;
}): ReactElement {
  return (
    <span
      className={isCertificate ? 'seals seals-whole' : 'seals'}
      style={hueStyle(hue)}
      data-conflicting={isConflicting || undefined}
    >
      <span className="unseen">{isCertificate ? `${says}: a certificate` : says}</span>
      <b className="seals-count" aria-hidden="true">
        {isCertificate ? '✓' : `${by.length}/${by.length + missing}`}
      </b>
      {by.map(({ id, fresh }) => (
        <Seal key={id} id={id} fresh={fresh} />
      ))}
      {Array.from({ length: isConflicting ? 0 : missing }, (_, i) => (
        <span key={i} className="seal seal-missing" aria-hidden="true" />
      ))}
    </span>
  );
}
