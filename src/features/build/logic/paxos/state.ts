/** The part of a student's Paxos that the tests and figures read. */
import type { Variables } from '../../../../api/handlers/program.ts';
import type { HandlerState } from '../../../../api/handlers/types.ts';
import type { World } from '../../../../engine/world.ts';
import { formatValue, mustBe } from '../format-value.ts';

export interface PaxosVariables {
  /** A program need not have it. */
  readonly promised?: unknown;
  readonly acceptedBallot: unknown;
  readonly acceptedValue: string | null;
  readonly learned: string | null;
}

export type PaxosState = HandlerState<PaxosVariables>;

export const FIELDS = {
  acceptedBallot:
    'The ballot of the proposal that the server accepted last. It may be a number, or a pair such as [round, id]: the tests only ask whether two ballots are equal.',
  acceptedValue: 'The value of that proposal, or null.',
  learned: 'The value that the server knows to be chosen, or null.',
};

/** The stages that change what is checked. */
export const STAGE = { rivals: 2, failures: 3 } as const;

export interface Proposal {
  readonly ballot: string;
  readonly value: string;
}

/** `12` for a number, and `1.S2` for a pair. Equal ballots have equal names, in whatever order their fields were written. */
export function ballotName(ballot: unknown): string {
  if (typeof ballot !== 'object' || ballot === null) return formatValue(ballot);
  const rank = ([key, part]: [string, unknown]): string => `${typeof part} ${key}`;
  const parts: readonly unknown[] = Array.isArray(ballot)
    ? ballot
    : Object.entries(ballot)
        .sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
        .map(([, part]) => part as unknown);
  return parts.map(ballotName).join('.');
}

export const acceptedBy = ({ acceptedBallot, acceptedValue }: PaxosVariables): Proposal | undefined =>
  acceptedValue === null ? undefined : { ballot: ballotName(acceptedBallot), value: acceptedValue };

export const isSameProposal = (a: Proposal | undefined, b: Proposal | undefined): boolean =>
  a?.ballot === b?.ballot && a?.value === b?.value;

/** The values that servers have been asked to propose. */
export const valuesIn = ({ nodes }: World): readonly string[] =>
  nodes.flatMap(({ state }) => (state as PaxosState).$commands);

const PETS = ['cat', 'dog', 'owl', 'fox', 'hen', 'bat'];

export const nextValue = (world: World): string => PETS[valuesIn(world).length % PETS.length]!;

/** Says which documented field has the wrong shape. */
export function stateProblem(state: Variables): string | undefined {
  for (const name of ['acceptedValue', 'learned'])
    if (state[name] !== null && typeof state[name] !== 'string')
      return mustBe(name, 'a value from onCommand, or null', state[name]);
  const { acceptedBallot, acceptedValue } = state;
  return acceptedBallot === undefined || (acceptedBallot === null && acceptedValue !== null)
    ? mustBe('acceptedBallot', 'a ballot', acceptedBallot)
    : undefined;
}
