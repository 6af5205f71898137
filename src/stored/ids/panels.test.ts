import * as v from 'valibot';
import { expect, it } from 'vitest';
import { EMPTY_SCREEN, requestSchemas } from '../../features/teach/class/logic/messages.ts';
import { withCurrentPanels } from './panels.ts';

it('accepts the earlier names of panels from a lecturer’s older page', () => {
  const figure = { trace: '', show: ['stage', 'heard', 'grid:3x3'], focus: 'stage' };
  const request = withCurrentPanels({ screen: { ...EMPTY_SCREEN, figures: [figure] } });
  const { figures } = v.parse(v.pick(requestSchemas.publish, ['screen']), request).screen;
  expect(figures).toMatchObject([{ show: ['network', 'received', 'grid:3x3'], focus: 'network' }]);
});
