/** The menu item that edits the current stop. */
import { createContext, type ReactElement, use } from 'react';
import { isOwn } from '../../course/lesson/ids/id.ts';
import { type RouteOf, writeRoute } from '../../playback/links/route.ts';
import { MenuItem } from '../../views/ui/Menu.tsx';

export type StopEditor = { readonly label: string } & (
  | { readonly href: string }
  | { readonly onClick: () => void }
);

export const editorLink = (route: RouteOf<'write'>): StopEditor => ({
  label: isOwn(route.own!) ? 'Edit' : 'Edit a copy',
  href: writeRoute(route),
});

export const EditedStopContext = createContext<StopEditor | undefined>(undefined);

export function EditItem(): ReactElement | undefined {
  const editor = use(EditedStopContext);
  if (!editor) return undefined;
  const { label, ...action } = editor;
  return <MenuItem {...action}>{label}</MenuItem>;
}
