/** An article's cast, prerequisites, objectives and table of contents. */
import type { ComponentProps, ReactElement } from 'react';
import { course } from 'virtual:course';
import { lessonsOf } from '../../../course/lesson/course/order.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import type { Step } from '../../../course/lesson/lesson.ts';
import type { PlayedScript } from '../../../app/stop/still-views.ts';
import { listInWords, pluralOf } from '../../../engine/words.ts';
import type { Run } from '../../../simulator/drivers/run.ts';

/** The kinds of node whose names are not the words of their lessons. */
const NOUNS: Readonly<Record<string, string>> = { watched: 'watched process', box: 'input unit' };

function nodesIn({ branch }: Run): string {
  const kinds = [...branch.moments[0]!.world.setup.cluster.byKind].filter(([, ids]) => ids.length > 0);
  const groups = kinds.map(([kind, ids]) => {
    const noun = Object.hasOwn(NOUNS, kind) ? NOUNS[kind]! : kind;
    return `the ${ids.length === 1 ? noun : pluralOf(noun)} ${listInWords(ids)}`;
  });
  return groups.join('; ');
}

/** Introduces the nodes, in one line for each different cluster: “Paxos: the proposer P1; the acceptors A1, A2 and A3”. */
const castOf = (runs: readonly Run[]): readonly string[] => [
  ...new Set(runs.map((run) => `${run.protocol.title}: ${nodesIn(run)}`)),
];

interface ArticleIntroProps {
  readonly played: PlayedScript;
  readonly linkTo: (step: Step) => ComponentProps<'a'>;
}

export function ArticleIntro({ played: { lesson, runs }, linkTo }: ArticleIntroProps): ReactElement {
  const { objectives, steps } = lesson;
  const cards = lessonsOf(course);
  const after = cards.find(({ id }) => id === lesson.id)?.after ?? lesson.after ?? [];
  const prerequisites = cards.filter(({ id }) => after.includes(id));
  return (
    <div className="article-intro">
      <div lang="en">
        <h2 className="label">In the figures</h2>
        <ul className="points">
          {castOf(runs).map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </div>
      {prerequisites.length > 0 && (
        <nav aria-label="Prerequisites">
          <h2 className="label" lang="en">
            Read first
          </h2>
          <ul className="points">
            {prerequisites.map(({ id, title }) => (
              <li key={id}>
                <a href={writeRoute({ page: 'article', lesson: id })}>{title}</a>
              </li>
            ))}
          </ul>
        </nav>
      )}
      {objectives.length > 0 && (
        <div>
          <h2 className="label" lang="en">
            Learning objectives
          </h2>
          <ul className="points">
            {objectives.map((objective) => (
              <li key={objective}>{objective}</li>
            ))}
          </ul>
        </div>
      )}
      <nav aria-label="Contents">
        <h2 className="label" lang="en">
          Contents
        </h2>
        <ol className="points">
          {steps.map((step) => (
            <li key={step.id}>
              <a {...linkTo(step)}>{step.title}</a>
              {step.isOptional && (
                <span className="detail" lang="en">
                  {' '}
                  optional
                </span>
              )}
            </li>
          ))}
        </ol>
      </nav>
    </div>
  );
}
