/** The lecturer's pages under `#/assign`. */
import type { ReactElement } from 'react';
import { Header } from '../../../app/shell/Header.tsx';
import { useTitle } from '../../../app/workbench/hooks.ts';
import { ExportForm } from './export/ExportForm.tsx';
import { ResultsCollector } from './results/ResultsCollector.tsx';
import { PRACTICE_ONLY } from '../../../stored/grades/scoring.ts';
import '../lectures/lectures.css';
import './assign.css';

const CREATE = { title: 'Create an assignment', href: '#/assign' };
const COLLECT = { title: 'Collect results', href: '#/assign/results' };

export function AssignPage({ path }: { readonly path: readonly string[] }): ReactElement {
  const [page, other] = path[0] === 'results' ? [COLLECT, CREATE] : [CREATE, COLLECT];
  useTitle(page.title);
  return (
    <>
      <Header section="Teach" crumbs={['Assignments']} />
      <main id="main" className="lecture-page">
        <div className="assign-title flow">
          <h1>{page.title}</h1>
          <a className="button button-default" href={other.href}>
            {other.title}
          </a>
        </div>
        <p>{PRACTICE_ONLY}</p>
        {page === COLLECT ? <ResultsCollector /> : <ExportForm initial={path.join('/')} />}
      </main>
    </>
  );
}
