/** The picture of a moment in words, the most important first. It reads what the pictures read, and so hides what they hide. */
import type { Protocol } from '../../engine/protocol.ts';
import {
  displayName,
  type NodeDisplay,
  type Quorum,
  shownViolations,
  type Valency,
} from '../../engine/view-model.ts';
import { listInWords, withVerb } from '../../engine/words.ts';
import type { Node, NodeId } from '../../engine/world.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';
import { timerSpans } from '../figures/space-time/sequence/timers.ts';
import { historyInWords, shownBars } from '../shared/labels/operation-words.ts';
import { nodeInWords } from '../shared/labels/spoken.ts';
import type { Marks } from '../shared/subject/marks.ts';
import { type LogReading, readLogs } from '../shared/value/entries.ts';
import { ballotsInWords } from './ballots.ts';
import { grouped } from './grouped.ts';
import { linksInWords } from './links.ts';
import { logsInWords } from './logs.ts';
import { messagesInWords } from './messages.ts';

export interface DescribedPicture {
  readonly protocol: Protocol;
  readonly moment: Moment;
  readonly branch?: Branch | undefined;
  readonly marks: Marks;
  readonly quorums?: readonly Quorum[];
  /** Only what this node knows is drawn. */
  readonly viewpoint?: NodeId | undefined;
  /** The reader is working on a task. */
  readonly isTask?: boolean;
  /** The ids of the main picture and of the panels. */
  readonly shows?: readonly string[];
}

interface DrawnNode {
  readonly node: Node;
  readonly display: NodeDisplay;
}

export const logsOf = ({
  protocol: { facts, viewModel },
  moment,
  branch,
  marks,
}: DescribedPicture): LogReading => readLogs({ moment, branch, facts, viewModel }, marks);

/** Leaders come first, then faulty nodes, and clients last. */
const rankOf = ({ node, display: { mark } }: DrawnNode): number =>
  mark === 'client' ? 3 : node.up && mark === 'crown' ? 0 : !node.up || mark !== 'none' ? 1 : 2;

function nodesInWords(nodes: readonly DrawnNode[], { protocol, moment, shows }: DescribedPicture): string[] {
  const { viewModel } = protocol;
  const showsMachines = viewModel.scenery === 'ticket-office' || shows?.includes('machine');
  const read = nodes.find(({ display }) => display.reads)?.display.reads;
  const texts = nodes
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map(({ node, display }): readonly [NodeId, string] => {
      const values = viewModel
        .machine(node)
        .filter(([key]) => showsMachines || key === read)
        .map(([key, value]) => `${key} ${value || 'free'}`);
      const votes =
        node.up && display.tally && `has ${display.tally.had.length} of ${display.tally.needed} needed`;
      const words = nodeInWords(node, display, moment.world);
      // A traitor's bubble has the lies that it plans. Those of the others only repeat their state.
      const thought = node.up && display.mark === 'mask' && display.thought?.replace(/\.$/, '');
      const parts = [words, !/\d of \d/.test(words) && votes, ...values, thought && `thinks “${thought}”`];
      return [node.id, parts.filter(Boolean).join(', ')];
    });
  return grouped(texts).map(([ids, text]) => `${listInWords(ids)}: ${text}.`);
}

/** The rings around the nodes show whose timer is nearest to its end. */
function timersInWords(nodes: readonly DrawnNode[], { protocol }: DescribedPicture): string[] {
  const running = nodes
    .flatMap(({ node: { id, up, timers }, display: { timer = '' } }) =>
      up && timers[timer] ? [{ id, timer, dueAt: timers[timer].dueAt }] : [],
    )
    .sort((a, b) => a.dueAt - b.dueAt);
  return grouped(running.map(({ id, timer }) => [id, displayName(protocol.viewModel, timer)])).map(
    ([ids, name]) =>
      ids.length > 1
        ? `The ${name} timers would expire in this order: ${ids.join(', ')}.`
        : `The ${name} timer of ${ids[0]} is running.`,
  );
}

/** The sequence diagram draws a stop's timers as bars, to scale. Times count from the start of the first. */
function timerBarsInWords({
  protocol,
  branch,
  moment,
  marks: { subject },
  shows,
}: DescribedPicture): string[] {
  if (!branch || !subject || !shows?.includes('sequence')) return [];
  const spans = timerSpans(protocol, branch, moment.index, subject);
  const origin = Math.min(...spans.map(({ since }) => since));
  const ms = (time: number): number => Math.round(time - origin);
  return grouped(
    spans.map(({ node, label, since, until }) => [
      node,
      `“${label}” lasts from ${ms(since)} to ${ms(until)} ms`,
    ]),
  ).map(([ids, text]) => `At ${listInWords(ids)}, the bar ${text}.`);
}

/** What a lesson or an explanation writes on the picture, and the quorums that it outlines. */
function notesInWords({ marks: { subject, tags = {} }, moment, quorums = [] }: DescribedPicture): string[] {
  const labeled =
    subject?.at === moment.index ? [...subject.nodes, ...subject.entries, ...subject.timers] : [];
  const labels = [
    ...labeled.flatMap(({ node, label }) => (label ? [[node, label] as const] : [])),
    ...Object.entries(tags),
  ];
  return [
    ...quorums.map(({ members, says }) => `${withVerb(members, 'is', 'are')} outlined: ${says}.`),
    ...grouped(labels).map(([ids, label]) => `At ${listInWords(ids)}: ${label}.`),
  ];
}

function panelsInWords({
  protocol: { viewModel },
  moment,
  marks,
  shows,
  branch,
}: DescribedPicture): string[] {
  const { world, history } = moment;
  const bars = (shows?.includes('operations') && viewModel.operations?.(world, history)?.bars) || [];
  return [
    ...historyInWords(
      shownBars(bars, marks.hidesHints === true || viewModel.hidden?.includes('ONE') === true),
    ),
    ...(shows?.includes('ledger') ? ballotsInWords(moment, branch, viewModel, marks) : []),
  ];
}

const valencyInWords = (reachable: readonly string[]): string =>
  reachable.length > 1 ? 'bivalent' : reachable.map((value) => `${value}-valent`).join('');

function cubeInWords({ initialStates, values, hasCoin }: Valency): string[] {
  const corners = grouped(
    initialStates.map(({ inputs, reachable }) => [inputs.join(' '), valencyInWords(reachable)]),
  );
  return [
    ...corners.flatMap(([inputs, valency]) =>
      valency ? `The inputs ${inputs.join('; ')} are ${valency}.` : [],
    ),
    ...(values.length > 0 ? [`This round began with ${values.join(' ')}.`] : []),
    ...(hasCoin ? ['Coin flips are on.'] : []),
  ];
}

/** One sentence each. */
export function describePicture(picture: DescribedPicture): readonly string[] {
  const { protocol, moment, marks, viewpoint, shows } = picture;
  const { viewModel } = protocol;
  const { world } = moment;
  const absent = viewModel.absentNode?.(world);
  const all = world.nodes
    .filter(({ id }) => id !== absent)
    .map((node) => ({ node, display: viewModel.nodeDisplay(node, world) }));
  const valency = viewModel.valency?.(world);
  const messages = messagesInWords(moment, viewModel, marks, viewpoint, ({ id }) => {
    const choice = valency?.choices.find(({ message }) => message === id);
    if (picture.isTask && choice?.effect) return `its receiver will ${choice.effect}`;
    return valency?.isDecided ? undefined : choice && (valencyInWords(choice.reachable) || 'awaited');
  });
  if (viewpoint !== undefined)
    return [
      `The picture shows only what ${viewpoint} knows.`,
      ...nodesInWords(
        all.filter(({ node }) => node.id === viewpoint),
        picture,
      ),
      ...notesInWords(picture),
      ...messages,
    ];
  const violations = marks.hidesHints ? [] : shownViolations(viewModel, moment.broken);
  const [leader] = all
    .filter(({ node, display }) => node.up && display.mark === 'crown')
    .sort((a, b) => (b.display.epoch?.number ?? 0) - (a.display.epoch?.number ?? 0));
  const isClient = (id: NodeId): boolean =>
    all.some(({ node, display }) => node.id === id && display.mark === 'client');
  const bound =
    viewModel.scenery === 'camp' && !marks.hidesHints && viewModel.faultBound?.(world, moment.history);
  const isHistory = shows?.[0] === 'operations';
  return [
    ...violations.map(({ says }) => `Violation: ${says}`),
    ...(isHistory ? panelsInWords(picture) : []),
    ...linksInWords(world, isClient),
    ...nodesInWords(all, picture),
    ...logsInWords(logsOf(picture), viewModel, leader?.node.id),
    ...(isHistory ? [] : panelsInWords(picture)),
    ...notesInWords(picture),
    ...timerBarsInWords(picture),
    ...(valency ? cubeInWords(valency) : []),
    ...(bound && !(bound.holds && marks.hidesOtherProperties) ? [bound.says] : []),
    ...messages,
    ...(isHistory || viewModel.scenery ? [] : timersInWords(all, picture)),
  ];
}
