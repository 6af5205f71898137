// @vitest-environment dom
/** A move in the middle of a scenario's script starts a run that is shorter than the script. */
import { describe, expect, it } from 'vitest';
import { all, click, eventually, withCleanPage } from '../../../tools/testing/dom.ts';
import { labelOf, node } from '../../../tools/testing/lab-page.ts';
import { openPage } from '../../../tools/testing/pages.tsx';
import { allProtocols } from '../../protocols/index.ts';

withCleanPage();

const scripted = Object.values(await allProtocols()).flatMap(({ id, scenarios }) =>
  scenarios.filter(({ script }) => script).map((scenario) => `${id}/${scenario.id}`),
);

describe.each(['paused', 'by-hand'])('in the mode %s', (mode) => {
  for (const place of scripted)
    it(
      `${place} takes a crash at its start`,
      { tags: place === 'shuttle/history' ? [] : 'slow' },
      async () => {
        await openPage(`#/lab/${place}?at=0&mode=${mode}`);
        const id = all('.figure-main [data-node]')[0]!.dataset.node!;
        await click(node(id), `Crash ${id}`);
        expect(all('.error-page')).toHaveLength(0);
        await eventually(() => expect(location.hash).toContain(`.crash.${id}`));
        expect(labelOf(id)).toMatch(/crashed|down/);
      },
    );
});
