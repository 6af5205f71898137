/** The first thing on the Teach page: a demonstration from each of three subjects, and the way to the rest. */
import type { ReactElement } from 'react';
import { demos } from 'virtual:demos';
import { DemoList } from '../demos/DemoList.tsx';

const featured = demos.filter(({ id }) => ['figure-8', 'paxos-phases', 'three-generals'].includes(id));

export const FeaturedDemos = (): ReactElement => (
  <section className="teach-demos">
    <header className="flow">
      <h2>Demonstrations</h2>
      <a className="button button-default" href="#/demos">
        All {demos.length} demonstrations
      </a>
    </header>
    <p>Two to five minutes each, with one question for the class.</p>
    <DemoList demos={featured} />
  </section>
);
