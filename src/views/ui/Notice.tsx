/** Notices and toasts, which are announced without taking focus. */
import type { ReactElement, ReactNode } from 'react';
import { IconButton } from './Button.tsx';
import { Icon } from './icons.tsx';

/** Sets the color and icon. */
export type NoticeTone = 'plain' | 'ok' | 'bad' | 'gold';

const GLYPH: Readonly<Record<NoticeTone, ReactElement | undefined>> = {
  plain: undefined,
  ok: <Icon name="check" />,
  bad: <Icon name="cross" />,
  gold: <Icon name="warning" />,
};

export interface NoticeProps {
  readonly tone?: NoticeTone | undefined;
  readonly children: ReactNode;
  /** A related button or link. */
  readonly action?: ReactNode;
  readonly onDismiss?: (() => void) | undefined;
}

/** An inline notice. */
export function Notice({ tone = 'plain', children, action, onDismiss }: NoticeProps): ReactElement {
  return (
    <div className={`notice notice-${tone}`} role="status">
      <NoticeInside tone={tone} action={action} onDismiss={onDismiss}>
        {children}
      </NoticeInside>
    </div>
  );
}

/** One toast; put it into a `Toasts`, which does the announcing. */
export function Toast({ tone = 'plain', children, action, onDismiss }: NoticeProps): ReactElement {
  return (
    <div className={`notice toast notice-${tone}`}>
      <NoticeInside tone={tone} action={action} onDismiss={onDismiss}>
        {children}
      </NoticeInside>
    </div>
  );
}

/** The live region for toasts. Keep it mounted so that additions are announced. */
export function Toasts({ children }: { readonly children?: ReactNode }): ReactElement {
  return (
    <div className="toasts" role="status" aria-live="polite">
      {children}
    </div>
  );
}

function NoticeInside(props: NoticeProps & { readonly tone: NoticeTone }): ReactElement {
  return (
    <>
      {GLYPH[props.tone]}
      <div className="notice-words">{props.children}</div>
      {props.action}
      {props.onDismiss && <IconButton icon="close" name="Dismiss" size="small" onClick={props.onDismiss} />}
    </>
  );
}
