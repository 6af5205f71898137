/** The verdict on a recording as lines of text. The most important come last, where a terminal shows them. */
import { plural } from '../../../engine/words.ts';
import { secondsInWords } from '../logic/describe.ts';
import type { RecordedDoubt } from '../logic/doubts.ts';
import type { CitedEvent, RecordingFinding } from '../logic/judging/findings.ts';
import { NONE_SENT } from '../logic/mapping/dialect.ts';
import { choicesInWords, isOptional, type MappedField } from '../logic/mapping/names.ts';
import {
  NEVER_CHECKED,
  NOTES_ARE,
  type RecordedTestVerdict,
  type RecordingVerdict,
  skippedChecks,
  verdictInWords,
  whereToLook,
} from '../logic/verdict.ts';
import { SERVE_PORT } from '../../../node/command.ts';

const plain = (name: string): string => name.split('.').at(-1)!.toLowerCase();

function mappingLines(mapping: readonly MappedField[]): readonly string[] {
  const notable = mapping.filter(({ field, name, remark, candidates }) =>
    name === undefined
      ? !isOptional(field) && remark !== NONE_SENT && (candidates.length > 0 || !field.includes('.'))
      : remark !== undefined || plain(name) !== plain(field),
  );
  if (notable.length === 0) return ['Your fields have the names in Figure 2 of the Raft paper.'];
  const width = Math.max(...notable.map(({ field }) => field.length));
  return [
    'How your fields were read (change one with --map FIELD=NAME or --map FIELD=off):',
    ...notable.map(
      ({ field, name = 'off', remark }) => `  ${field.padEnd(width)}  ${name}${remark ? ` (${remark})` : ''}`,
    ),
    '  The others have the names in Figure 2 of the Raft paper.',
  ];
}

const eventLine = ({ time, says, source }: CitedEvent, mark = ' '): string =>
  `  ${mark} ${secondsInWords(time).padStart(9)}  ${says}${source ? ` [${source}]` : ''}`;

const lessonLine = ({ lesson }: RecordingFinding): string =>
  `  Lesson: ${lesson.title} (#/lesson/${lesson.id}/${lesson.step})`;

const findingLines = (found: RecordingFinding): readonly string[] => [
  ...found.evidence.map((event) => eventLine(event)),
  eventLine(found, found.weight === 'violation' ? '✕' : '!'),
  `  Rule: ${found.requires} (${found.cite})`,
  `  In your code: ${found.hint} ${whereToLook(found)}`.trimEnd(),
  lessonLine(found),
];

const doubtLines = ({ says, readings }: RecordedDoubt): readonly string[] => [
  `  ${says} Check again with the flag that describes your code:`,
  ...readings.flatMap(({ assumes, choices, violation }) => [
    `  ${choicesInWords(choices)}`,
    `    If ${assumes}, ${violation ? `${violation.server} ${violation.label}:` : 'no rule is found broken.'}`,
    ...(violation ? [eventLine(violation)] : []),
  ]),
];

function testLines({
  name,
  outcome,
  events,
  panic,
  violation,
  hang,
  doubts,
  ending,
}: RecordedTestVerdict): readonly string[] {
  const cause = ending?.cause;
  const results = [
    panic && `PANIC${panic.source ? ` at ${panic.source}` : ''}`,
    violation && `VIOLATION: ${violation.server} ${violation.label}`,
    hang && `HANG: ${hang.server} ${hang.label}`,
    cause && `LIKELY CAUSE: ${cause.server} ${cause.label}`,
    doubts.length > 0 && 'depends on how your fields are read',
  ].filter(Boolean);
  const details = [
    ...(panic ? [`  ${panic.says}`] : []),
    ...(panic && violation ? ['  Before that, a rule was broken:'] : []),
    ...[violation, hang, cause].flatMap((found) => (found ? findingLines(found) : [])),
    ...doubts.flatMap(doubtLines),
    ...(ending && !cause
      ? [`  In its last ${plural(ending.seconds, 'second')}:`, ...ending.facts.map((fact) => `    ${fact}`)]
      : []),
  ];
  return [
    `${name} (${outcome}, ${plural(events, 'event')}): ${results.join('; ') || 'no violation found'}`,
    ...details,
    ...(details.length > 0 ? [''] : []),
  ];
}

function noteLines(tests: readonly RecordedTestVerdict[]): readonly string[] {
  const all = tests.flatMap(({ name, notes }) => notes.map((note) => ({ test: name, note })));
  const lines = [...new Set(all.map(({ note }) => note.rule))].flatMap((rule) => {
    const [first, ...others] = all.filter(({ note }) => note.rule === rule);
    return [
      `  Note in ${first!.test}${others.length > 0 ? ` and ${plural(others.length, 'other test')}` : ''}:`,
      eventLine(first!.note),
      `    ${first!.note.hint}`,
      `  ${lessonLine(first!.note)}`,
    ];
  });
  return lines.length > 0 ? [NOTES_ARE, ...lines] : [];
}

export function reportOf(file: string, verdict: RecordingVerdict): readonly string[] {
  const { tests, mapping, notes } = verdict;
  const skipped = skippedChecks(tests).map(
    ({ why, names, tests: count }) =>
      `Not checked in ${plural(count, 'test')}, because ${why}: ${names.join('; ')}.`,
  );
  return [
    notes,
    mappingLines(mapping),
    [...skipped, NEVER_CHECKED],
    noteLines(tests),
    tests.flatMap(testLines),
    [
      verdictInWords(verdict),
      ...(tests.some(({ violation, hang, ending, doubts }) => violation ?? hang ?? ending ?? doubts[0])
        ? []
        : [
            'Tests with crashes and an unreliable network reach the most bugs, so record those more than once.',
          ]),
      `To see it drawn, run “parley serve”, and open ${file} at http://localhost:${SERVE_PORT}/#/recording`,
    ],
  ]
    .flatMap((lines) => ['', ...lines])
    .filter((line, i, all) => line !== '' || Boolean(all[i - 1]));
}
