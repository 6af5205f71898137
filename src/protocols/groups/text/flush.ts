/** The text of the rules in `../flush.ts`. */
import type { Note } from '../../../engine/effect.ts';
import type { NarrationInput } from '../../../engine/rule.ts';
import { listInWords } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { flushRules } from '../flush.ts';
import type { GroupBody, MemberState } from '../state.ts';

export const narrateProposal = ({ id, fired: { notes } }: NarrationInput<MemberState, GroupBody>): string =>
  `${id} proposes view ${notes[0]!.at}: ${listInWords(notes[0]!.because!.split(' '))}.`;

function installationStep({ what, at, because }: Note): string {
  if (what === 'delivered') return `delivers ${because}`;
  return at === 0 ? 'leaves its outdated view' : `installs view ${at} (${because!.replaceAll(' ', ', ')})`;
}

const narrateInstallation = ({ id, fired }: NarrationInput<MemberState, GroupBody>): string =>
  `${id} ${listInWords(fired.notes.map(installationStep))}.`;

export const flushText: RuleText<typeof flushRules> = {
  'G.6': {
    says: 'The first member that is not suspected coordinates the view change. If a majority remains, it sends Flush to the proposed members.',
    narrate: narrateProposal,
  },
  'G.6n': {
    says: 'A coordinator without a majority blocks, because the other members may be forming a view.',
    narrate: ({ id, after }) =>
      `${id} blocks: the members it does not suspect are not a majority of view ${after.view.n}.`,
  },
  'G.7d': {
    says: 'A repeated Flush is answered again.',
    narrate: ({ id, message }) => `${id} resends FlushOK to ${message.from}.`,
  },
  'G.7': {
    says: 'A member that accepts a proposal blocks and reports the multicasts that it has delivered.',
    narrate: ({ id, before, message: { from, body } }) => {
      const delivered = listInWords(before.said.map(({ text }) => text)) || 'no multicasts';
      return `${id} accepts view ${body.next.n} and reports ${delivered} to ${from}.`;
    },
  },
  'G.7n': {
    says: 'A member rejects a proposal unless it has a higher number than, and contains a majority of, every view that may be the current one.',
    narrate: ({ id, fired, message: { from, body } }) => {
      const { what, at, about } = fired.notes[0]!;
      const reason = what === 'outdated' ? 'it has already accepted' : 'the proposal lacks a majority of';
      return `${id} ignores the Flush for view ${body.next.n} from ${from}: ${reason} view ${at} from ${about}.`;
    },
  },
  'G.8': {
    says: 'When every proposed member has answered, the coordinator sends the new view together with all reported multicasts.',
    narrate: narrateInstallation,
  },
  'G.9': {
    says: 'A member delivers the multicasts that it missed in the old view, and then installs the new one.',
    narrate: narrateInstallation,
  },
};
