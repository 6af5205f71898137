/** Buttons. */
import type { ComponentProps, ReactElement } from 'react';
import { Icon, type IconName } from './icons.tsx';
import { Kbd } from './Kbd.tsx';
import { Tooltip } from './Tooltip.tsx';

export interface ButtonProps extends ComponentProps<'button'> {
  /** `primary` marks the main action. `quiet` has no border. */
  readonly variant?: 'default' | 'primary' | 'quiet' | undefined;
  /** `large` is for calls to action and presentation mode. */
  readonly size?: 'small' | 'medium' | 'large' | undefined;
  /** An icon before the label. */
  readonly icon?: IconName | undefined;
  /** The shortcut, shown beside the label. */
  readonly kbd?: string | undefined;
}

/** A button with a text label. */
export function Button(props: ButtonProps): ReactElement {
  const { variant = 'default', size = 'medium', icon, kbd, className, children, ...rest } = props;
  return (
    <button type="button" {...rest} className={`button button-${variant} button-${size} ${className ?? ''}`}>
      {icon && <Icon name={icon} size={size === 'large' ? 20 : 16} />}
      <span className="button-words">{children}</span>
      {kbd !== undefined && <Kbd>{kbd}</Kbd>}
    </button>
  );
}

/** `name` is both the accessible name and the tooltip. */
export interface IconButtonProps extends Omit<ComponentProps<'button'>, 'children' | 'name'> {
  readonly icon: IconName;
  readonly name: string;
  readonly variant?: ButtonProps['variant'];
  readonly size?: ButtonProps['size'];
  /** The shortcut, shown in the tooltip. */
  readonly kbd?: string | undefined;
}

/** An icon-only button. */
export function IconButton(props: IconButtonProps): ReactElement {
  const { icon, name, variant = 'quiet', size = 'medium', kbd, className, ...rest } = props;
  return (
    <Tooltip words={kbd === undefined ? name : `${name} (${kbd})`}>
      <button
        type="button"
        {...rest}
        aria-label={name}
        className={`button button-icon button-${variant} button-${size} ${className ?? ''}`}
      >
        <Icon name={icon} size={size === 'large' ? 22 : 18} />
      </button>
    </Tooltip>
  );
}
