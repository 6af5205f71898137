/** The password that the lecturer's address of `parley class` gave this browser. One that is typed is never kept. */
import { MAX_SECRET_LENGTH, socketAddress } from '../../playback/links/class-addresses.ts';
import { classServer } from './class-server.ts';
import { recall, remember } from './local-storage.ts';

/** Sites of one origin share their storage, and a password must not reach another site's server. */
const name = (): string => `class-password ${socketAddress(classServer()).href}`;

export function keepClassPassword(password: string): void {
  if (password !== '' && password.length <= MAX_SECRET_LENGTH) remember(name(), password);
}

export const keptClassPassword = (): string | undefined =>
  recall(name(), (value) => typeof value === 'string');
