/** Earlier names of panels, which lessons, archives, class journals and saved presentations still contain. */
import * as v from 'valibot';
import { readAs } from '../../playback/player/validation.ts';

const EARLIER_PANELS: ReadonlyMap<string, string> = new Map([
  ['stage', 'network'],
  ['places', 'certificates'],
  ['slots', 'certificates'],
  ['notebook', 'quorum-progress'],
  ['progress', 'quorum-progress'],
  ['heard', 'received'],
  ['scope', 'signal'],
  ['rules', 'algorithm'],
  ['score', 'space-time'],
]);

export const currentPanelName = (name: string): string => EARLIER_PANELS.get(name) ?? name;

export const panelName = v.pipe(v.string(), v.transform(currentPanelName));

const withScreen = v.looseObject({
  screen: v.looseObject({
    figures: v.array(v.looseObject({ show: v.array(panelName), focus: v.optional(panelName) })),
  }),
});

/** A request to the class server, which is not yet validated, with today's names on its screen if it has one. */
export const withCurrentPanels = (request: unknown): unknown => readAs(withScreen, request) ?? request;
