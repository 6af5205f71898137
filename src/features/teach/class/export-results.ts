/** Downloads a room's votes as CSV. */
import { csvFile, type Separator } from '../../../course/lesson/files/csv.ts';
import { votesTable } from './logic/votes-table.ts';
import { save } from '../../../app/shell/download.ts';
import { fetchTotals } from './host.ts';
import { keptRoom } from './kept-votes.ts';
import type { HostedRoom } from './room.ts';

/** It needs neither the room nor its server. */
export async function exportResults(
  room: Pick<HostedRoom, 'code' | 'opened'>,
  separator: Separator,
): Promise<void> {
  await fetchTotals();
  save(csvFile(votesTable(keptRoom(room).polls), separator), `parley-votes-${room.code}.csv`);
}
