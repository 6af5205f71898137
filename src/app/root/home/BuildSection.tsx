/** The home page's links to the programming exercises. */
import type { ReactElement } from 'react';
import { BUILD_PAGES } from '../../learn/search/pages.ts';
import { EXERCISE_TITLES } from '../../shell/exercises.ts';

export function BuildSection(): ReactElement | null {
  if (Object.keys(EXERCISE_TITLES).length === 0) return null;
  return (
    <section className="home-lab inverted" aria-labelledby="build-title">
      <header>
        <h2 id="build-title">Build it</h2>
        <p className="aside">Write the protocol yourself, and watch the run that breaks it.</p>
      </header>
      <ul className="home-doors">
        {BUILD_PAGES.map(({ title, says, href }) => (
          <li key={title}>
            <a href={href}>
              <b>{title}</b>
              <span>{says}</span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
