/** Exports the totals of the rooms that this browser has opened. */
import { type ReactElement, useState } from 'react';
import { plural } from '../../../engine/words.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Select } from '../../../views/ui/Select.tsx';
import { CsvExport } from '../../export/CsvExport.tsx';
import { exportResults } from './export-results.ts';
import { deleteKeptRoom, type KeptRoom, keptRooms } from './kept-votes.ts';
import './past-votes.css';

const HEADING = 'Votes of your classes';

const labelOf = ({ code, opened, title, polls }: KeptRoom): string =>
  [
    new Date(opened).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' }),
    title || `Room ${code}`,
    plural(polls.length, 'question'),
  ].join(' · ');

export function PastVotes({ heading: Heading }: { readonly heading: 'h2' | 'h3' }): ReactElement | null {
  const [rooms, setRooms] = useState(keptRooms);
  const [chosen, setChosen] = useState(0);
  const [isDeleting, setDeleting] = useState(false);
  const room = rooms[chosen];
  if (!room) return null;
  function choose(index: number): void {
    setChosen(index);
    setDeleting(false);
  }
  function remove(): void {
    deleteKeptRoom(room!);
    setRooms(keptRooms());
    choose(0);
  }
  return (
    <section className="past-votes" aria-label={HEADING}>
      <Heading>{HEADING}</Heading>
      <div className="flow">
        <Select
          aria-label="Class"
          value={String(chosen)}
          choices={rooms.map((one, i) => ({ value: String(i), label: labelOf(one) }))}
          onChoose={(value) => choose(Number(value))}
        />
        <CsvExport onExport={(separator) => void exportResults(room, separator)} />
        <Button variant="quiet" onClick={() => setDeleting(!isDeleting)}>
          {isDeleting ? 'Keep' : 'Delete…'}
        </Button>
        {isDeleting && <Button onClick={remove}>Delete these votes</Button>}
      </div>
    </section>
  );
}
