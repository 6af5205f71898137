/** A field with a copy button. If the clipboard is blocked, it selects the text instead. */
import { type ReactElement, useId, useRef, useState } from 'react';
import { Button } from '../../views/ui/Button.tsx';

const COPIED = 'Copied';

export function CopyField(props: {
  readonly label: string;
  readonly says: string;
  readonly text: string;
  readonly testid: string;
  readonly isFirst?: boolean;
}): ReactElement {
  const { label, says, text, testid, isFirst } = props;
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [said, setSaid] = useState('');
  const refuse = (): void => {
    field.current?.select();
    setSaid('The browser blocked the clipboard. The text is selected, so you can copy it yourself.');
  };
  const copy = (): void => {
    setSaid('');
    try {
      navigator.clipboard.writeText(text).then(() => setSaid(COPIED), refuse);
    } catch {
      refuse();
    }
  };
  return (
    <div className="share-field">
      <label htmlFor={id} className="label">
        {label}
      </label>
      <p id={`${id}-says`} className="share-says">
        {says}
      </p>
      <div className="share-row flow">
        <input
          ref={field}
          id={id}
          aria-describedby={`${id}-says`}
          className="share-text"
          data-testid={testid}
          readOnly
          value={text}
          onFocus={(event) => event.target.select()}
        />
        <Button variant={isFirst ? 'primary' : 'default'} icon="link" onClick={copy}>
          Copy
        </Button>
      </div>
      <p className="share-status" role="status" data-copied={said === COPIED || undefined}>
        {said}
      </p>
    </div>
  );
}
