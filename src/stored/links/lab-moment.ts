/** Replays the run that a lab item refers to. */
import { atOnce } from '../../simulator/drivers/replay.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { originNotices } from '../../playback/lab/open-run.ts';
import { unpack } from '../../playback/links/short-link.ts';
import { readRoute, type Route } from '../../playback/links/route.ts';
import { restoreLabLink, revisionNotices } from './lab-link.ts';

export interface LabMoment {
  readonly run: Run;
  readonly index: number;
  readonly title: string;
  readonly warnings: readonly string[];
  /** Whether they point to a mistake in the link. A correction of the protocol is not one, whatever follows from it. */
  readonly isFaulty: boolean;
}

/** The route in a long or short link, with or without the site's address. */
export function routeIn(link: string): Route {
  const route = readRoute(link.slice(Math.max(0, link.indexOf('#/'))).trim());
  const unpacked = route.page === 'short' && unpack(route.link);
  return unpacked && 'hash' in unpacked ? readRoute(unpacked.hash) : route;
}

/** Rejects with a message for the author if the link does not lead to a lab. */
export async function openLabMoment(
  link: string,
  load: (id: string) => Promise<Protocol | undefined>,
): Promise<LabMoment> {
  const route = routeIn(link);
  if (route.page !== 'lab')
    throw new Error('this is not a link to the lab; pause the lab and copy its whole address');
  const protocol = await load(route.protocol);
  if (!protocol)
    throw new Error(`there is no protocol "${route.protocol.slice(0, 40)}"; copy the lab's address again`);
  const { player, scenario, origin, warnings } = atOnce(restoreLabLink(protocol, route));
  player.close();
  return {
    run: player.run(),
    index: player.moment().index,
    title: `${protocol.title}: ${scenario.title}`,
    warnings,
    isFaulty:
      revisionNotices(player.run(), route).length === 0 && warnings.length > originNotices(origin).length,
  };
}
