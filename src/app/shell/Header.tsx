/** The top bar: breadcrumbs, property status and page actions. */
import type { ReactElement, ReactNode } from 'react';
import { useStore } from 'zustand';
import { IconButton } from '../../views/ui/Button.tsx';
import { Menu, MenuItem, MenuSeparator } from '../../views/ui/Menu.tsx';
import { Navigation, NavigationItems, type SiteSection } from './Navigation.tsx';
import { searchStore } from './search-store.ts';
import { themeStore, toggleTheme } from './theme.ts';

export interface HeaderProps {
  /** Breadcrumbs, such as `Raft` and a lesson title. */
  readonly crumbs?: readonly ReactNode[];
  /** The property status, between the breadcrumbs and the buttons. */
  readonly middle?: ReactNode;
  /** Buttons of the page itself. */
  readonly actions?: ReactNode;
  /** The page's items in the More menu. */
  readonly more?: ReactNode;
  /** The part of the site that the page belongs to. */
  readonly section?: SiteSection;
  readonly onHelp?: () => void;
}

/** The header of every page. */
export function Header({ crumbs = [], middle, actions, more, section, onHelp }: HeaderProps): ReactElement {
  const { theme } = useStore(themeStore);
  return (
    <header className="header">
      <a className="skip" href="#main" onClick={skipToMain}>
        Skip to the figure
      </a>
      <a translate="no" className="header-name" href="#/">
        Parley
      </a>
      <nav aria-label="Breadcrumb" className="header-crumbs">
        {crumbs.map((crumb, i) => (
          <span key={i} className="header-crumb">
            {crumb}
          </span>
        ))}
      </nav>
      <span className="header-middle">{middle}</span>
      {actions === undefined && <Navigation current={section} />}
      <div className="header-actions hstack">
        {actions}
        <IconButton
          name="Search the course"
          kbd="Ctrl K"
          icon="search"
          onClick={() => searchStore.setState(true)}
        />
        <Menu label="More" icon="more">
          {more}
          {Boolean(more) && <MenuSeparator />}
          <NavigationItems />
          <MenuSeparator />
          <MenuItem onClick={toggleTheme} kbd={onHelp && 'D'}>
            {theme === 'paper' ? 'Dark theme' : 'Light theme'}
          </MenuItem>
          {onHelp && (
            <MenuItem onClick={onHelp} kbd="?">
              Shortcuts and legend
            </MenuItem>
          )}
        </Menu>
      </div>
    </header>
  );
}

/** Toggles light and dark mode. */
export function ThemeButton(): ReactElement {
  const { theme } = useStore(themeStore);
  return (
    <IconButton
      name={theme === 'paper' ? 'Dark theme' : 'Light theme'}
      kbd="D"
      icon={theme === 'paper' ? 'moon' : 'sun'}
      onClick={toggleTheme}
    />
  );
}

/** The skip link must not change the hash, which holds the route. */
function skipToMain(event: { preventDefault: () => void }): void {
  event.preventDefault();
  const main = document.getElementById('main');
  main?.setAttribute('tabindex', '-1');
  main?.focus();
}
