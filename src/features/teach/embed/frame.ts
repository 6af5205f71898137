/** The page's embedding context, created once at startup. */
import { type EmbedParams, type HostKind, readEmbedParams } from './address.ts';
import { type HostMessage, type HostChannel, openHostChannel } from './host-channel.ts';

/** The embed parameters and the channel to the host. */
export interface EmbedFrame extends EmbedParams {
  readonly box: HostChannel;
}

let known: EmbedFrame | undefined;

/** Throws if called before `begin`. */
export function embedFrame(): EmbedFrame {
  if (!known) throw new Error('there is no frame before it begins');
  return known;
}

/** Parses and normalizes the URL, and applies the theme without saving it. */
export function begin(early: HostMessage[]): void {
  const params = readEmbedParams(window.location.href);
  known = { ...params, box: openHostChannel(early) };
  history.replaceState(null, '', params.address);
  const root = document.documentElement;
  root.dataset.embed = params.host;
  if (params.theme) root.dataset.theme = params.theme;
}

/** Records the kind of host once its messages have identified it. */
export function setHostKind(host: HostKind): void {
  known = { ...embedFrame(), host };
}
