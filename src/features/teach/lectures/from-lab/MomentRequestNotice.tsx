/** Shown in the lab while the builder waits for a moment. Both of its buttons lead back there. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { type MomentRequest, setMomentRequest } from '../../../../app/lab/moment-request.ts';
import { lectureAddress } from '../address.ts';
import { addMoment } from './add-moment.ts';
import '../lectures.css';

interface MomentRequestProps {
  readonly request: MomentRequest;
  readonly takeMoment: () => string;
}

export function MomentRequestNotice({ request, takeMoment }: MomentRequestProps): ReactElement {
  const { key, title, item, replaces } = request;
  const [error, setError] = useState<string>();
  const isAdding = useRef(false);
  const section = useRef<HTMLElement>(null);
  // On a phone it is below the figure, where it would go unnoticed.
  useEffect(() => {
    section.current!.scrollIntoView({ block: 'nearest' });
  }, []);
  const leaveFor = (address: string): void => {
    setMomentRequest(undefined);
    location.hash = address;
  };
  function add(): void {
    if (isAdding.current) return;
    isAdding.current = true;
    addMoment(takeMoment(), request).then(
      ({ address }) => leaveFor(address),
      (cause: unknown) => {
        isAdding.current = false;
        setError(messageOf(cause));
      },
    );
  }
  return (
    <section ref={section} className="lecture-request" aria-label="Moment for a lecture">
      <p role="status">
        {error ?? (
          <>
            Bring the cluster to the moment that you want to show in “<bdi>{title}</bdi>”.
          </>
        )}
      </p>
      <div className="flow">
        <Button variant="primary" onClick={add}>
          {replaces ? 'Use this moment' : 'Add this moment'}
        </Button>
        <Button onClick={() => leaveFor(lectureAddress(key, 'edit', ...(item === undefined ? [] : [item])))}>
          Cancel
        </Button>
      </div>
    </section>
  );
}
