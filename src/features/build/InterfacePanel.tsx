/** Everything that a student's file can export and call, on one screen. */
import type { ReactElement } from 'react';
import type { BuildExercise } from './logic/exercise.ts';
import { KEYBOARD_HELP } from '../editor/editor-basics.ts';
import { HANDLERS, type Member, signatureOf } from './editor/interface.ts';

function Table({
  title,
  rows,
}: {
  readonly title: string;
  readonly rows: readonly (readonly [string, string])[];
}): ReactElement {
  return (
    <>
      <h2 className="label">{title}</h2>
      <dl>
        {rows.map(([name, says]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{says}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

export function InterfacePanel({
  exercise,
  members,
}: {
  readonly exercise: BuildExercise;
  readonly members: readonly Member[];
}): ReactElement {
  return (
    <div className="build-sheet build-interface">
      <Table
        title="Functions that you export"
        rows={HANDLERS.map((one) => [
          signatureOf(one),
          one.name === 'onCommand' ? exercise.command : one.says,
        ])}
      />
      <Table
        title="The server"
        rows={[
          ...members.map((one) => [`node.${signatureOf(one)}`, one.says] as const),
          ['console.log(…)', 'Appears with its step in a failing run.'],
        ]}
      />
      <Table title="State that the tests read" rows={Object.entries(exercise.fields)} />
      <p className="aside">{`Write JavaScript or TypeScript. Ctrl+Enter runs the tests. ${KEYBOARD_HELP}`}</p>
    </div>
  );
}
