/**
 * Tells a story by answering the reader's questions in turn. Each has a list of possible answers, most specific first,
 * and takes the first that the run bears out and that has not been said.
 */
import { obstacleAt } from '../../../simulator/liveness/reach.ts';
import type { Action } from '../../../engine/action.ts';
import { leadersOf } from '../../../engine/facts.ts';
import { ownersOf } from '../analysis/differences.ts';
import type { Claim } from '../claims/claim.ts';
import { noResult } from '../claims/stalls.ts';
import { rejoins } from '../claims/tolerance.ts';
import type { OfferedMove, Outline } from '../explanation.ts';
import { offerOf } from '../outcomes/repair.ts';
import { present } from '../phrases.ts';
import { AFTERMATH, SUPPLEMENTS } from './aftermath.ts';
import { CAUSES } from './causes.ts';
import { broaderHeadline, HEADLINES } from './headlines.ts';
import { evidenceFor } from './picture.ts';
import { REASONS } from './reasons.ts';
import type { Answerer, StoryPart, Story } from './story.ts';

/** Beyond the headline, an explanation has at most this many claims. */
export const MOST_CLAIMS = 3;
/** One of fewer words than this gets a supplement. */
const FEW_WORDS = 30;

const wordsIn = (claims: readonly Claim[]): number => claims.flatMap(({ text }) => text.split(' ')).length;

function firstAnswer(
  story: Story,
  answerers: readonly Answerer[],
  said: readonly Claim[],
): StoryPart | undefined {
  for (const answerer of answerers) {
    const found = answerer(story, said);
    const part = found && ('claims' in found ? found : { claims: [found] });
    const claim = part && part.claims[0];
    if (
      claim &&
      !said.some(
        ({ kind, text }) =>
          text.startsWith(claim.text.slice(0, -1)) || (kind === claim.kind && !part.elaborates),
      )
    )
      return part;
  }
  return undefined;
}

/** What a paused leader does when it wakes is the natural next question. */
function wakeOffer({ end, election }: Story): OfferedMove | undefined {
  const { protocol, world } = end;
  const sleeper = leadersOf(protocol.facts, world).find(
    ({ id }) => obstacleAt(protocol, world, id) === 'paused',
  );
  return election && sleeper && offerOf(end, [{ kind: 'resume', node: sleeper.id }]);
}

/** If the story is about what a stopped or cut-off node misses, the natural next question is what happens when it is back. */
function returnOffer({ end, focus, compared: { futures, lost } }: Story): OfferedMove | undefined {
  if (end.protocol.inRounds || focus?.change !== 'prevented') return undefined;
  const absent = ownersOf(focus).filter((id) => lost.includes(id));
  const undo = (action: Action): readonly Action[] => {
    if (action.kind === 'cut') return futures.fork.world.cuts.some(Boolean) ? [] : [{ kind: 'heal' }];
    if (action.kind !== 'crash' && action.kind !== 'pause') return [];
    const kind = action.kind === 'crash' ? 'restart' : 'resume';
    return absent.includes(action.node) ? [{ kind, node: action.node }] : [];
  };
  const actions = futures.actions.flatMap(({ action }) => undo(action!));
  return absent.length > 0 && actions.length === 1 ? offerOf(end, actions) : undefined;
}

/** The moment from which the headline is true. */
function sinceOf({ focus, result, compared }: Story): number {
  const { from, events } = compared.futures.actual.forecast;
  if (result)
    return focus!.change === 'none' || result.kind === 'decided' ? focus!.actual.at(-1)!.index : result.index;
  // A watcher's suspicions before then would seem to contradict it.
  const owners = focus ? ownersOf(focus) : [];
  return Math.max(from, events.findLast(({ by }) => owners.includes(by!))?.index ?? 0);
}

export function tell(story: Story): Outline {
  const { focus, how, election } = story;
  const title = firstAnswer(story, HEADLINES, [])!;
  const headline = present(...title.claims);
  const parts = [title];
  const reasons: Claim[] = [];
  for (const answerers of [CAUSES, REASONS, AFTERMATH, SUPPLEMENTS]) {
    if (reasons.length >= MOST_CLAIMS || (answerers === SUPPLEMENTS && wordsIn(reasons) >= FEW_WORDS)) break;
    const part = firstAnswer(story, answerers, [...headline, ...reasons]);
    if (part) parts.push(part);
    const win = part?.precedesWin
      ? reasons.findIndex(({ context }) => context.index === election!.context.index)
      : -1;
    reasons.splice(
      win < 0 ? reasons.length : win,
      0,
      ...present(...(part?.claims ?? [])).slice(0, MOST_CLAIMS - reasons.length),
    );
  }
  const first = <K extends keyof StoryPart>(key: K): StoryPart[K] | undefined =>
    parts.find((part) => part[key])?.[key];
  const since = sinceOf(story);

  const subject =
    first('subject') ?? evidenceFor(story, Math.max(since, ...parts.map(({ from = 0 }) => from)), reasons);
  const isChanged = focus ? focus.change !== 'none' : election !== undefined;
  return {
    kind: headline[0]!.kind === noResult.kind ? 'open' : isChanged ? 'recovers' : 'unchanged',
    headline,
    broader: broaderHeadline(story, headline[0]!),
    reasons,
    subject: { ...subject, nodes: [...subject.nodes, ...parts.flatMap(({ labels = [] }) => labels)] },
    since: headline[0]!.kind === rejoins.kind ? subject.at : Math.min(since, subject.at),
    rule: first('rule') ?? (election?.won ?? how)?.rule,
    offer: first('offer') ?? wakeOffer(story) ?? returnOffer(story),
  };
}
