/** The menu item that opens the current stop in the editor. */
import { createContext, type ReactElement, use } from 'react';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { type RouteOf, writeRoute } from '../../../playback/links/route.ts';
import { MenuItem } from '../../../views/ui/Menu.tsx';

/** The stop that is shown, if it comes from a lesson or a demonstration. */
export const EditedStopContext = createContext<RouteOf<'write'> | undefined>(undefined);

export function EditItem(): ReactElement | undefined {
  const route = use(EditedStopContext);
  return route && <MenuItem href={writeRoute(route)}>{isOwn(route.own!) ? 'Edit' : 'Edit a copy'}</MenuItem>;
}
