/** The student's score, the way to hand it in, and a list of all items. */
import { type ReactElement, useState } from 'react';
import { useStore } from 'zustand';
import { plural } from '../../../../engine/words.ts';
import { idFrom } from '../../../../course/lesson/ids/id.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { titleOf } from '../../lectures/content/load-items.ts';
import { numberedItems } from '../../lectures/content/numbering.ts';
import { save, savedMessage } from '../../../../app/shell/download.ts';
import { writeResults } from '../../../../stored/grades/results-file.ts';
import {
  PRACTICE_ONLY,
  scored,
  type ScoredExercise,
  totalsOf,
  updateNote,
} from '../../../../stored/grades/scoring.ts';
import type { AssignmentSession } from './session.ts';
import { writeWork } from '../../../../stored/grades/suspend-data.ts';

export function ResultsSummary({
  session,
  onGo,
}: {
  readonly session: AssignmentSession;
  readonly onGo: (index: number) => void;
}): ReactElement {
  const { player, exercises, storage } = session;
  const { work, hasFailed } = useStore(session.store);
  const [status, setStatus] = useState('');
  const scores = scored(exercises, work);
  const { points, outOf, questions, answered } = totalsOf(scores);
  const isLms = storage.kind === 'lms';
  const isReported = isLms && !hasFailed && storage.readOnly === undefined;

  function download(): void {
    const { id, title } = player.lecture;
    const { student } = storage;
    const text = writeResults({
      assignment: { id, title },
      student,
      saved: new Date().toISOString(),
      exercises: scores,
      work: writeWork(work, exercises, Infinity),
    });
    const name = `${[title, student.name, student.id, 'results'].map(idFrom).filter(Boolean).join('-')}.json`;
    save(new Blob([text], { type: 'application/json' }), name);
    setStatus(savedMessage(name));
  }

  function statusOf({ name, score, outOf: most }: ScoredExercise): string {
    if (score !== null) return `${score} of ${plural(most, 'point')}`;
    return session.entryOf(name) ? 'Not scored until you press Check answers' : 'Not answered';
  }

  async function exit(): Promise<void> {
    setStatus('Saving…');
    if (!(await session.exit()))
      setStatus(
        'Your work could not be saved. Try again, or save a results file before you close this page.',
      );
  }

  return (
    <div className="lecture-form">
      {outOf > 0 && (
        <p>
          <b>
            {points} of {plural(outOf, 'point')}.
          </b>{' '}
          You have answered {answered} of {plural(questions, 'question')}. Only the first attempt counts.{' '}
          {updateNote(scores)}
        </p>
      )}
      <p>
        {isReported
          ? 'Your work is reported to your course site as you go. There is nothing to hand in.'
          : isLms
            ? 'New answers are not reaching your course site. A results file keeps a record of them.'
            : 'Nothing is sent to your lecturer. Save your results file and hand it in. It also lets you continue on another device.'}
      </p>
      <div className="flow">
        <Button variant={isReported ? 'default' : 'primary'} onClick={download}>
          Save results file
        </Button>
        <Button variant={isReported ? 'primary' : 'default'} onClick={() => void exit()}>
          {isLms ? 'Exit' : 'Switch student'}
        </Button>
        <span role="status">{status}</span>
      </div>
      <p className="mute">{PRACTICE_ONLY}</p>
      <ol>
        {numberedItems(player.items).map(({ number, index, end }) => (
          <li key={number} className="lecture-found">
            <p>
              {titleOf(player.items[index]!)}
              {scores
                .filter((_, i) => exercises[i] && exercises[i].index >= index && exercises[i].index < end)
                .map((one) => (
                  <small key={one.name}>
                    <b>{statusOf(one)}</b>
                    {!player.items[index]!.target.problem && ` · ${one.label}`}
                  </small>
                ))}
            </p>
            <Button onClick={() => onGo(index)}>Go to item {number}</Button>
          </li>
        ))}
      </ol>
    </div>
  );
}
