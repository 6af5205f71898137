/** No lesson shows a property as violated before its text has named that property. */
import { expect, it } from 'vitest';
import { type Block, plain, plainProse, type Step } from '../../src/course/lesson/lesson.ts';
import { mentionOf, propertyItemsOf, visibleProperties } from '../../src/views/panels/properties/display.ts';
import { course } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';
import { currentStopView, wordsOf } from '../../src/playback/player/stop-view.ts';

/** Lessons that ask which property is violated, so that the correct option names it. */
const NAMED_BY_OPTION = ['raft-why-every-rule'];
/** Steps whose question is open when the violation occurs. The warning is withheld then, so the name may follow. */
const NAMED_AFTER_QUESTION = [
  'paxos-one-acceptor/stuck',
  'paxos-one-acceptor/winners',
  'raft-why-every-rule/log',
];

function verdictOf(block: Block, withOption: boolean): readonly string[] {
  if (block.kind !== 'predict') return [];
  const correct = block.options.filter(({ right }) => withOption && right).map(({ text }) => text);
  return [block.question, block.why, ...correct].map(plain);
}

const notesOf = ({ blocks }: Step): string =>
  plainProse(
    blocks.flatMap((block) => (block.kind === 'note' && block.note !== 'speaker' ? block.prose : [])),
  );

it.each([...course.keys()])('%s', (id) => {
  // Only what a projector has shown so far counts.
  let said = '';
  const unnamed = readStops(id, (lessonPlayer, step, stop) => {
    said += [
      ...currentStopView(lessonPlayer).text.map(({ prose }) => plainProse(prose)),
      ...stop.answers.flatMap((block) => verdictOf(step.blocks[block]!, NAMED_BY_OPTION.includes(id))),
    ].join(' ');
    const stepText = step.blocks.map(wordsOf).join(' ');
    const mayFollow = stop.asks !== undefined && NAMED_AFTER_QUESTION.includes(`${id}/${step.id}`);
    const known = (mayFollow ? `${said} ${stepText} ${notesOf(step)}` : said).toLowerCase();
    return [lessonPlayer.player, lessonPlayer.beside]
      .flatMap((player) =>
        player ? visibleProperties(propertyItemsOf(player.protocol, player.moment()), 1, stepText) : [],
      )
      .filter(({ broken, name }) => broken && !known.includes(mentionOf(name)))
      .map(({ name }) => `${step.id}/${stop.stopNumber}: ${name}`);
  });
  expect(unnamed.flat()).toEqual([]);
});
