/** Panel ids in class journals. */
import type { Panel } from '../../course/lesson/lesson.ts';
import { currentPanelName } from '../../course/lesson/picture.ts';

export const currentPanels = (ids: readonly string[]): readonly Panel[] =>
  ids.map((id) => currentPanelName(id) as Panel);
