/** How to read the figures, in words: twelve basic marks, and the few that a protocol adds. */
import type { MarkName } from './marks.tsx';

/** A mark and what it means. */
export interface LegendEntry {
  readonly mark: MarkName;
  readonly name: string;
  readonly says: string;
}

/** Marks that belong together. */
export interface LegendSection {
  readonly title: string;
  readonly meanings: readonly LegendEntry[];
}

/** The features that a protocol uses, and so need explaining. */
export interface Parts {
  readonly logs: boolean;
  readonly ledger: boolean;
  /** Membership changes and snapshots. */
  readonly members?: boolean;
  /** Phases with signed messages. */
  readonly phases?: boolean;
  /** The logs are chains of blocks. There is then no leader, no quorum and no commitment. */
  readonly chains?: boolean;
}

const EVERYTHING: Parts = { logs: true, ledger: true, members: true, phases: true };

type Row = readonly [mark: MarkName, name: string, says: string] | false | undefined;

const section = (title: string, rows: readonly Row[]): LegendSection => ({
  title,
  meanings: rows.flatMap((row) => (row ? { mark: row[0], name: row[1], says: row[2] } : [])),
});

/** The legend, with the protocol's own word for an epoch. */
export function legendOf(
  epoch: string,
  { logs, ledger, members, phases, chains }: Parts = EVERYTHING,
): readonly LegendSection[] {
  const decides = !chains;
  return [
    section('Nodes', [
      decides && [
        'server',
        'Server',
        `It has the color of its ${epoch}. The ring is the time until its timeout.`,
      ],
      decides && [
        'leader',
        'Leader',
        'It is filled and has a crown, for as long as it believes that it leads.',
      ],
      decides && ['candidate', 'Candidate', 'It has a thick border. Dots count its votes.'],
      ['down', 'Down', 'It has crashed, and keeps only what is on its disk.'],
      decides && ['client', 'Client', 'It sends commands and waits for the replies.'],
      phases && ['traitor', 'Byzantine node', 'A dagger marks it, and any message that it has forged.'],
    ]),
    section('The network', [
      [
        'message',
        'Message',
        'It shows the value that it carries, and is dashed if it will be lost. Point at it to read it.',
      ],
      decides && [
        'replies',
        'Yes and no',
        'These are replies. A faint dot is a heartbeat, or a routine reply.',
      ],
      ['partition', 'Partition', 'No message crosses the torn line.'],
      decides && [
        'quorum',
        'Quorum',
        'A line joins or encloses its members. It is green for a decision, and red for an unsafe one.',
      ],
      decides && [
        'events',
        'On a lifeline',
        'The sequence diagram marks a timeout, a decision and a violation.',
      ],
    ]),
    section(
      'Ballots',
      ledger
        ? [
            [
              'promise',
              'Promise',
              'The acceptor rejects the lower ballots, which are striped. A dot means that the proposer has counted it.',
            ],
            ['vote', 'Vote', 'An acceptor stores only its latest vote. One that it has overwritten fades.'],
            [
              'chosen',
              'Chosen',
              'A quorum has accepted the value in this ballot, even if no node knows that yet.',
            ],
            ['adoption', 'Adoption', 'The highest vote that is reported to a proposer becomes its proposal.'],
          ]
        : [],
    ),
    section(chains ? 'Chains' : 'Logs', [
      chains && [
        'entry',
        'Block',
        `Its color and its corner show the ${epoch} that found it. A longer chain can replace it.`,
      ],
      ...(logs && decides
        ? ([
            ['entry', 'Entry', `Its color and its corner show the ${epoch} in which it was created.`],
            [
              'committed',
              'Committed',
              'Green lies behind an entry as soon as it is committed (in Paxos, chosen), even if no server knows that yet.',
            ],
            [
              'known',
              'Known here',
              'The bookmark is on the last entry that this server knows to be committed.',
            ],
            [
              'broken',
              'Conflicting, not on disk, deleted',
              'Dashes mean that an entry conflicts with the leader’s, would be lost in a crash, or is gone.',
            ],
            phases && [
              'phases',
              'Pre-prepared, prepared',
              'An entry fills up as it passes through the phases.',
            ],
            members && ['members', 'Configuration', 'This entry lists the members.'],
            (members === true || phases) && [
              'snapshot',
              'Snapshot or checkpoint',
              'It replaces these entries. Click it to see its contents.',
            ],
          ] satisfies readonly Row[])
        : []),
    ]),
  ].filter(({ meanings }) => meanings.length > 0);
}
