/** A student's Paxos as a protocol that can be tested, drawn and run in the lab. */
import type { Program } from '../../../../api/handlers/program.ts';
import type { Action } from '../../../../engine/action.ts';
import type { Declarations } from '../../../../engine/declarations.ts';
import type { KeyEventFinder } from '../../../../engine/facts.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { MessageDisplay, NodeDisplay, ViewModel } from '../../../../engine/view-model.ts';
import type { Node, World } from '../../../../engine/world.ts';
import { changedServer } from '../../../../protocols/kit/judging.ts';
import { messageDisplay, verdictOf } from '../message-display.ts';
import { studentProtocol } from '../student-protocol.ts';
import { history, type PaxosHistory, propertiesAt } from './properties.ts';
import {
  acceptedBy,
  ballotName,
  FIELDS,
  isSameProposal,
  nextValue,
  type PaxosState,
  type PaxosVariables,
  STAGE,
  stateProblem,
  valuesIn,
} from './state.ts';

/** The promised ballot, if the student keeps one under the starter's name. */
function promiseOf({ promised }: PaxosState): string | undefined {
  const name = ballotName(promised ?? 0);
  return /^(0|-|$)/.test(name) ? undefined : name;
}

const numberOf = (ballot = ''): number => Number.parseInt(ballot) || 0;

const declarations: Declarations<PaxosState> = {
  epoch: (state) => numberOf(acceptedBy(state)?.ballot),
  vote: (state) => acceptedBy(state)?.value,
  decision: ({ learned }) => learned,
};

/** Ballots soon outgrow the palette. With the reference's numbering, this gives each proposer one color. */
const hueOf = (ballot: number): number => (ballot > 0 ? ((ballot - 1) % 5) + 1 : 0);

function nodeDisplay({ up, state }: Node, { held }: World): NodeDisplay {
  const own = state as PaxosState;
  const [promise, accepted] = [promiseOf(own), acceptedBy(own)];
  const number = numberOf(accepted?.ballot);
  const wish = own.$commands.at(-1);
  const badge = own.learned === null ? wish && `wants ${wish}` : `knows ${own.learned}`;
  const promiseLine =
    promise === undefined
      ? { text: 'no promise', short: '–' }
      : { text: `promised ${promise}`, short: `prom ${promise}` };
  return {
    role: up ? 'server' : 'crashed',
    mark: 'none',
    epoch: { word: 'ballot', number, hue: hueOf(number) },
    card: [
      ...('promised' in own ? [promiseLine] : []),
      accepted
        ? {
            text: `${accepted.value} @ ${accepted.ballot}`,
            short: `${accepted.value}@${accepted.ballot}`,
            strong: true,
          }
        : { text: 'no value', short: '–' },
    ],
    ...(up && !held && { timer: 'retry' }),
    ...(up && badge !== undefined && { badge }),
  };
}

/** Messages with the usual names look as they do in the lessons. */
const STYLES: ReadonlyMap<string, Partial<MessageDisplay>> = new Map([
  ['Promise', { shape: 'success' }],
  ['Accepted', { shape: 'success', tone: 'ok' }],
  ['Nack', { glyph: '✕', shape: 'refusal', tone: 'bad' }],
  ['Decided', { glyph: '★', shape: 'success', tone: 'gold' }],
]);

const quorums: ViewModel['quorums'] = (_, past) => {
  const { chosen = [] } = (past ?? {}) as Partial<PaxosHistory>;
  const rival = chosen.find(({ value }) => value !== chosen[0]!.value);
  return (rival ? [chosen[0]!, rival] : chosen.slice(-1)).map((one) => ({
    members: one.by,
    says: `ballot ${one.ballot}: ${one.value} is chosen`,
    decides: true,
    subjectTo: [],
    ...(one === rival && { tone: 'bad' }),
  }));
};

const keyEvent: KeyEventFinder = (event, { is, was }) => {
  const chosen = (is as PaxosHistory).chosen[(was as PaxosHistory).chosen.length];
  if (chosen)
    return { kind: 'chosen', value: chosen.value, epoch: numberOf(chosen.ballot), because: chosen.ballot };
  const change = changedServer<Node<PaxosState>>(event);
  const value = change?.was.up && change.is.up ? change.is.state.learned : null;
  return value === null || value === change!.was.state.learned
    ? undefined
    : { kind: 'learned', subject: change!.is.id, value };
};

function achievements(before: PaxosState, after: PaxosState): readonly string[] {
  const [promise, accepted] = [promiseOf(after), acceptedBy(after)];
  const hasAccepted = accepted !== undefined && !isSameProposal(accepted, acceptedBy(before));
  return [
    !hasAccepted && promise !== undefined && promise !== promiseOf(before) && `promises ballot ${promise}`,
    hasAccepted && `accepts ${accepted.value} in ballot ${accepted.ballot}`,
    after.learned !== null && after.learned !== before.learned && `learns ${after.learned}`,
  ].filter((one) => one !== false);
}

export function paxosProtocol(program: Program, stage: number): Protocol {
  const commands = (world: World): readonly string[] =>
    stage < STAGE.rivals && valuesIn(world).length > 0 ? [] : [nextValue(world)];
  const plain = messageDisplay(program, 'ballot');
  return studentProtocol<PaxosVariables>({ id: 'paxos', name: 'Paxos', fields: FIELDS }, program, {
    cite: 'Paxos Made Simple, §2.2',
    epoch: 'ballot',
    server: { ...declarations, check: stateProblem },
    achievements,
    history,
    properties: propertiesAt(stage),
    restarts: stage >= STAGE.failures,
    requests: (world) =>
      world.nodes
        .filter(({ up, state }) => up && (state as PaxosState).learned === null)
        .flatMap(({ id }) =>
          commands(world).map((command): Action => ({ kind: 'command', node: id, command })),
        ),
    commands,
    keyEvent,
    isRefusal: ({ body }) => body.type === 'Nack' || verdictOf(body) === false,
    viewModel: {
      nodeDisplay,
      messageDisplay(message, world) {
        const { epoch, ...display } = plain(message, world);
        return {
          ...display,
          ...(epoch !== undefined && { epoch: hueOf(epoch) }),
          ...STYLES.get(message.body.type),
        };
      },
      commandLabel: (value) => `Propose ${value}`,
      commandInWords: (value) => `is asked to propose ${value}`,
      quorums,
      // A student's ballots need not be numbers.
      keyEventText: ({ kind, value, because }) =>
        kind === 'chosen' ? `${value as string} is chosen in ballot ${because}.` : undefined,
    },
  });
}
