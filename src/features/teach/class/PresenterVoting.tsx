/** The presenter view's section for phones: the live tally and the attacks, which only the lecturer sees, and the controls. */
import type { ReactElement } from 'react';
import { plain } from '../../../course/lesson/lesson.ts';
import { VOTE_BY_PHONE } from '../../../app/presentation/phone-voting.ts';
import { AttackList } from './attacks/AttackList.tsx';
import { useClassAttacks } from './attacks/useClassAttacks.ts';
import { ClassControls } from './ClassControls.tsx';
import { type ClassProps, usePoll } from './usePoll.ts';
import { useTakeOver } from './last-used.ts';

export function PresenterVoting(props: ClassProps): ReactElement {
  const { poll, tally, fault } = usePoll(props) ?? {};
  const attacks = useClassAttacks(props.lessonPlayer);
  useTakeOver(props.lessonPlayer);
  return (
    <section className="class-presenter" aria-label={VOTE_BY_PHONE}>
      {poll && tally && (
        <table>
          <thead>
            <tr>
              <th scope="col">Phone votes</th>
              {poll.options.map((option, i) => (
                <th key={i} scope="col">
                  {fault ? plain(option) : `Answer ${i + 1}`}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {tally.counts.slice(0, poll.round + 1).map((counts, round) => (
              <tr key={round}>
                <th scope="row">Round {round + 1}</th>
                {counts.map((count, i) => (
                  <td key={i}>{count}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {attacks && <AttackList lessonPlayer={props.lessonPlayer} wins={attacks.wins} />}
      <ClassControls {...props} isFolded />
    </section>
  );
}
