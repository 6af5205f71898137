import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { NO_MARKS } from '../shared/subject/marks.ts';
import { readLogs } from '../shared/value/entries.ts';
import { spokenLogs } from './logs.ts';
import { LogTable } from './LogTable.tsx';

it('names the snapshot that holds an entry, even if no entry follows it', () => {
  const run = startRun(
    raft,
    setupOf(raft, { nodes: { server: 3 }, held: true, options: { snapshotEvery: 3 } }),
  );
  const script =
    'elect S1; write a to S1; settle; crash S3; write b to S1; write c to S1; settle; fire heartbeat of S1; settle';
  playLines(run, script.split('; '));
  const logs = spokenLogs(readLogs({ ...raft, moment: latest(run) }, NO_MARKS));
  const markup = renderToStaticMarkup(<LogTable logs={logs} position="entry" />);
  expect([...markup.matchAll(/<td>(.*?)<\/td>/g)].map(([, text]) => text)).toEqual([
    'a snapshot up to 3',
    'a snapshot up to 3',
    'a, term 1, committed',
  ]);
});
