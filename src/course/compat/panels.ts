/** Panel ids in class journals. */
import type { Panel } from '../lesson/lesson.ts';
import { currentPanelName } from '../lesson/picture.ts';

export const currentPanels = (ids: readonly string[]): readonly Panel[] =>
  ids.map((id) => currentPanelName(id) as Panel);
