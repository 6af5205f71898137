/** Shows which of the program's fields stand for those of Figure 2, and lets its author correct that. */
import { type ReactElement, useState } from 'react';
import { isOwnedBy } from './logic/mapping/names.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { Select } from '../../views/ui/Select.tsx';
import { checkFile, type OpenRecording } from './store.ts';

export function FieldsDialog({
  file,
  choices: given,
  verdict,
  onClose,
}: OpenRecording & { readonly onClose: () => void }): ReactElement {
  const [choices, setChoices] = useState(given);
  const choose = (field: string, name: string): void =>
    setChoices({
      ...Object.fromEntries(Object.entries(choices).filter(([other]) => !isOwnedBy(other, field))),
      [field]: name || null,
    });
  const apply = (chosen: typeof choices): void => {
    onClose();
    checkFile(file, chosen);
  };
  return (
    <Dialog title="How your fields were read" onClose={onClose} wide>
      <p>
        Each field of the Raft paper’s Figure 2 is read from one of yours. A rule that needs a field which is
        off is not checked.
      </p>
      <div className="recording-fields">
        {verdict.mapping
          .filter(({ candidates }) => candidates.length > 0)
          .map(({ field, name, remark, candidates }) => (
            <div key={field}>
              <code>{field}</code>
              <Select
                aria-label={field}
                value={(choices[field] === given[field] ? name : choices[field]) ?? ''}
                choices={[{ value: '', label: 'Off' }, ...candidates]}
                onChoose={(chosen) => choose(field, chosen)}
              />
              <span className="aside">{choices[field] === given[field] && remark}</span>
            </div>
          ))}
      </div>
      <p className="flow">
        <Button variant="primary" onClick={() => apply(choices)}>
          Check again
        </Button>
        <Button onClick={() => apply({})}>Reset</Button>
      </p>
    </Dialog>
  );
}
