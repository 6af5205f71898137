import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { folderWith, parley } from '../../../../tools/testing/command-line.ts';
import { submissionsIn } from './submissions.ts';
import { ARCHIVE_LIMITS, archiveOpener, submittedFile } from './submitted-files.ts';

const code = (author: string): string => `export const exercise = 'raft'; // ${author}`;

const zip = (files: Readonly<Record<string, string | Uint8Array>>): Buffer =>
  Buffer.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, data]) => [name, Buffer.from(data)]))),
  );

function saved(archive: Uint8Array): string {
  const path = join(folderWith(), 'all.zip');
  writeFileSync(path, archive);
  return path;
}

/** Changes the size that the first entry claims to have. */
function claiming(size: number, archive: Buffer): Buffer {
  archive.writeUInt32LE(size, archive.readUInt32LE(archive.length - 6) + 24);
  return archive;
}

const rowsIn = (...paths: readonly string[]) =>
  submissionsIn(paths, 'raft').map((one) => [
    one.owner?.student ?? one.name,
    one.owner?.id,
    'source' in one ? one.source : one.problem,
  ]);

it('gives each student of Moodle one row, packed, unpacked or packed again', () => {
  const files = {
    'Ada Byron_71_assignsubmission_file/raft.ts': code('71'),
    'Ada Byron_71_assignsubmission_file/report.pdf': '%PDF-',
    'Ada Byron_71_assignsubmission_onlinetext/onlinetext.html': code('quoted'),
    'Ada Byron_72_assignsubmission_file_/src/mine.js': code('72'),
    'Default group_assignsubmission_onlinetext/onlinetext.html': 'Sorry',
    'Zoë 李_9_assignsubmission_file_raft.js': 'undeclared',
    'Zoë 李_9_assignsubmission_file_util.js': 'other',
  };
  const wrapped = Object.fromEntries(Object.entries(files).map(([name, text]) => [`./Lab/${name}`, text]));
  for (const path of [saved(zip(files)), folderWith(files), saved(zip(wrapped))])
    expect(rowsIn(path)).toEqual([
      ['Ada Byron', '71', code('71')],
      ['Ada Byron', '72', code('72')],
      ['Default group', undefined, 'The submission has no .ts or .js file (onlinetext.html).'],
      ['Zoë 李', '9', 'undeclared'],
    ]);
});

it('gives each student of Canvas one row, whatever their files are called', () => {
  const archive = zip({
    'byronada_71_9003_report.pdf': '%PDF-',
    'byronada_71_9004_lab_2_3_raft-1.ts': code('ada'),
    'eve_5_9005_Ada_71_assignsubmission_file_raft.ts': code('eve'),
    'LATE_anon_x7Kp2_9006_raft.ts': code('anon'),
    'müllerjo_LATE_8_9007_lab.ZIP': zip({
      'lab\\raft.ts': code('jo'),
      'lab/copy.ts': code('jo'),
      'lab/node_modules/a.ts': code('other'),
      '__MACOSX/._raft.ts': '',
    }),
    'ng_6_text.html': 'Sorry',
  });
  expect(rowsIn(saved(archive))).toEqual([
    ['byronada', '71', code('ada')],
    ['eve', '5', code('eve')],
    ['anon', 'x7Kp2', code('anon')],
    ['müllerjo', '8', code('jo')],
    ['ng', '6', expect.stringContaining('no .ts or .js file')],
  ]);
});

it('does not join students whose files only share a prefix, or split their own archives', () => {
  expect(rowsIn(folderWith({ 'lab_2_2026_ada.ts': code('a'), 'lab_2_2026_ben.ts': code('b') }))).toHaveLength(
    2,
  );
  const paths = ['a', 'b'].map((name) => saved(zip({ 'raft.ts': code(name), 'notes.txt': '' })));
  expect(rowsIn(...paths).map((row) => row[2])).toEqual([code('a'), code('b')]);
});

it.each([
  ['is not a complete ZIP', zip({ 'raft.ts': code('') }).subarray(0, 60)],
  ['more.zip is an archive that was not opened', zip({ 'more.zip': zip({ 'raft.ts': code('') }) })],
  ['has 4,000,000,000 bytes', claiming(4e9, zip({ 'raft.ts': '' }))],
  ['is damaged', claiming(2_000, zip({ 'raft.ts': code(' '.repeat(1e6)) }))],
])('goes on after a student’s archive of which it says "%s"', (says, archive) => {
  expect(rowsIn(saved(zip({ 'a.zip': archive, 'b.ts': code('b') }))).map((row) => row[2])).toEqual([
    expect.stringContaining(says),
    code('b'),
  ]);
});

it('refuses what is over a limit without unpacking it', () => {
  const path = saved(claiming(6e7, zip({ 'a.zip': 'x', 'b.ts': 'four' })));
  expect(rowsIn(path)[0]![2]).toContain('60 MB to search, and the limit is 50 MB');
  expect(archiveOpener(3)(submittedFile(path, 'all.zip'))[1]!.bytes).toThrow('unpack to more than');
  truncateSync(path, ARCHIVE_LIMITS.export + 1);
  expect(() => rowsIn(path)).toThrow('has 1,001 MB, and the limit is 1,000 MB');
  const crowd = Object.fromEntries(
    Array.from({ length: ARCHIVE_LIMITS.submissions + 1 }, (_, i) => [`${i}.ts`, '']),
  );
  expect(() => rowsIn(saved(zip(crowd)))).toThrow('2001 submissions');
});

it('writes ids as numbers, and names as text', async () => {
  const path = saved(zip({ '=1+1_71_assignsubmission_file/raft.ts': '', 'ng_LATE_6_link.html': '' }));
  await parley('check', path, '--exercise', 'raft', '--csv', `${path}.csv`);
  expect(readFileSync(`${path}.csv`, 'utf8')).toMatch(
    /"Student","ID","Points"[^]*"'=1\+1",71,0,[^]*"ng",6,0,\d+,"Handed in late\."/,
  );
});
