import * as v from 'valibot';
import { expect, it } from 'vitest';
import { EMPTY_SCREEN, requestSchemas } from './messages.ts';

it('accepts the earlier names of panels from a lecturer’s older page', () => {
  const figure = { trace: '', show: ['stage', 'heard', 'grid:3x3'], focus: 'stage' };
  const { figures } = v.parse(requestSchemas.publish.entries.screen, { ...EMPTY_SCREEN, figures: [figure] });
  expect(figures).toMatchObject([{ show: ['network', 'received', 'grid:3x3'], focus: 'network' }]);
});
