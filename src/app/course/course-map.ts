/**
 * Lays out the course map as a space-time diagram: topics are lines, lessons are blocks and prerequisites are
 * messages.
 */
import type { CoursePlan, LessonCard, CourseTopic } from '../../course/lesson/course/catalog.ts';
import { inLearningOrder } from '../../course/lesson/course/order.ts';

/** A lesson's span, in minutes from the start of the course. */
export interface LessonBlock {
  readonly card: LessonCard;
  readonly from: number;
  readonly to: number;
}

/** A topic. */
export interface MapLine {
  readonly topic: CourseTopic;
  readonly blocks: readonly LessonBlock[];
}

/** An arrow from the end of one block to the start of another, with the indexes of their lines. */
export interface Prerequisite {
  readonly from: LessonBlock;
  readonly to: LessonBlock;
  readonly lines: readonly [from: number, to: number];
}

export interface CourseMap {
  readonly lines: readonly MapLine[];
  readonly messages: readonly Prerequisite[];
}

/** The gap between blocks and the span of an arrow, in minutes. */
const GAP = 1;
const FLIGHT = 9;

/** Lays the course out. Topics without a lesson are left out until they have one. */
export function mapOf(course: CoursePlan): CourseMap {
  const topics = course.topics.filter(({ lessons }) => lessons.length > 0);
  const lineOf = (card: LessonCard): number => topics.findIndex(({ id }) => id === card.topic);
  const placed = new Map<string, LessonBlock>();
  const ends = topics.map(() => 0);
  const messages: Prerequisite[] = [];
  for (const card of inLearningOrder(course).order) {
    const line = lineOf(card);
    const before = card.after
      .map((id) => placed.get(id)!)
      .filter(({ card: first }) => first.topic !== card.topic);
    const heard = before.map((block) => block.to + FLIGHT * Math.abs(lineOf(block.card) - line) ** 0.5);
    const from = Math.max(ends[line]!, ...heard);
    const block = { card, from, to: from + card.minutes };
    placed.set(card.id, block);
    ends[line] = block.to + GAP;
    for (const first of before) messages.push({ from: first, to: block, lines: [lineOf(first.card), line] });
  }
  return {
    lines: topics.map((topic) => ({
      topic,
      blocks: topic.lessons.flatMap(({ id }) => placed.get(id) ?? []),
    })),
    messages,
  };
}

/** Pixels per minute at which every line fits in `width`, leaving `behind` px after its end. */
export function scaleOf({ lines }: CourseMap, width: number, behind: (topic: CourseTopic) => number): number {
  const scales = lines.map(({ topic, blocks }) => (width - behind(topic)) / (blocks.at(-1)?.to ?? 1));
  return Math.max(0.2, Math.min(MAX_SCALE, ...scales));
}

/** The largest scale, for short courses. */
const MAX_SCALE = 5;
