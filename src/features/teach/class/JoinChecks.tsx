/** The list of what to check when phones do not join. */
import type { ReactElement } from 'react';
import type { JoinHelp } from './join-help.ts';

export const JoinChecks = ({ help }: { readonly help: JoinHelp }): ReactElement => (
  <ul className="points class-checks">
    {help.checks.map((check) => (
      <li key={check}>{check.split('`').map((part, i) => (i % 2 ? <code key={i}>{part}</code> : part))}</li>
    ))}
  </ul>
);
