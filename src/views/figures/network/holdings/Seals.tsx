/** A certificate as a row of slots, which the seals of its signers fill. */
import { type ReactElement, useRef } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { hueStyle } from '../../../shared/drawing/epoch.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import { type Entrance, useEntrance } from '../../../shared/motion/entrance.ts';
import { SEAL } from './seals-layout.ts';
import type { SealsShape } from './seals-shape.ts';
import './seals.css';

export { layoutWithSeals } from './seals-layout.ts';
export { sealsOf } from './seals-shape.ts';

interface Props {
  readonly seals: SealsShape;
  /** How a new seal gets from the node to its slot. */
  readonly arrival: Entrance | undefined;
}

function Seal(
  props: { readonly text: string; readonly kind: string } & Pick<Props, 'arrival'>,
): ReactElement {
  const ref = useRef<HTMLElement>(null);
  useEntrance(ref, props.arrival);
  return (
    <b ref={ref} className="seal" data-kind={props.kind}>
      {props.text}
    </b>
  );
}

export function Seals({ seals, arrival }: Props): ReactElement {
  const { certificates, hue, of, hidesNeeded, room, em } = seals;
  const slots = Math.max(...certificates.map(({ needed }) => needed));
  const isBrief = slots * SEAL.named > room;
  const size = isBrief ? SEAL.brief : SEAL.named;
  const widthOf = (text: string): number => textWidth(text, 'sans-measured', em) + SEAL.brief / 2;
  // "S2" becomes "2".
  const written = (id: NodeId): string => (isBrief ? id.replace(/^\D+(?=\d)/, '') : id);
  return (
    <span className="seals" translate="no" data-brief={isBrief || undefined} style={hueStyle(hue)}>
      {certificates.map((certificate) => {
        const { name, signers, needed, dissenters, isProposedByFirst } = certificate;
        const isFull = signers.length >= needed;
        const free = room - slots * size;
        const label = [...(of ? [`${name} ${of}`, of] : []), name].find((text) => widthOf(text) <= free);
        // What is left goes to further signers, or else to the votes that would have filled the slots.
        const spare = Math.floor((free - (label ? widthOf(label) : 0)) / size);
        const against = isFull ? [] : dissenters.slice(0, spare);
        return (
          <span key={name} className="seals-row" data-proposed={isProposedByFirst}>
            <small>{label}</small>
            <span className="seals-slots">
              <span className="seals-set" data-complete={(isFull && !hidesNeeded) || undefined}>
                {signers.slice(0, slots + spare).map((id, i) => (
                  <Seal
                    key={id}
                    text={written(id)}
                    kind={isProposedByFirst && i === 0 ? 'proposal' : 'vote'}
                    arrival={arrival}
                  />
                ))}
                {Array.from({ length: hidesNeeded ? 0 : needed - signers.length }, (_, i) => (
                  <b key={i} className="seal" data-kind="empty" />
                ))}
              </span>
              {against.map((id) => (
                <Seal key={id} text={written(id)} kind="dissent" arrival={arrival} />
              ))}
            </span>
          </span>
        );
      })}
    </span>
  );
}
