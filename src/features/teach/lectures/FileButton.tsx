/** A button that opens the file chooser. */
import type { ReactElement } from 'react';

interface FileButtonProps {
  readonly label: string;
  readonly accept: string;
  readonly isPrimary?: boolean;
  readonly onFiles: (files: readonly File[]) => void;
}

export const FileButton = ({ label, accept, isPrimary, onFiles }: FileButtonProps): ReactElement => (
  <label className={`button button-${isPrimary ? 'primary' : 'default'} lecture-file`}>
    {label}
    <input
      type="file"
      className="visually-hidden"
      multiple
      accept={accept}
      onChange={({ target }) => {
        onFiles([...(target.files ?? [])]);
        // Lets the same file be chosen again.
        target.value = '';
      }}
    />
  </label>
);
