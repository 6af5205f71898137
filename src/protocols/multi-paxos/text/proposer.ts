/** The text of the rules in `../proposer.ts`. */
import { listInWords, plural } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { gapsOf } from '../phase1.ts';
import type { electionRules, phase1Rules, phase2Rules } from '../proposer.ts';
import { firstUnchosen, isPreparing } from '../shared-steps.ts';
import type { ServerState } from '../state.ts';
import { slotsInWords } from '../words.ts';

/** More forced slots than this are narrated in one sentence. */
const MAX_SENTENCES = 4;

const commandAt = (state: ServerState, slot: number): string =>
  state.log.at(slot)?.entry.command ?? 'nothing';

export const electionText: RuleText<typeof electionRules> = {
  'LE.BOOT': {
    says: 'A server reads its stable storage and starts as a follower.',
    narrate: ({ id, after, world }) => {
      if (world.off.includes('PSW-DISK'))
        return `${id} becomes a follower. It has forgotten anything that it promised or accepted.`;
      const slots = plural([...after.log.entries()].length, 'accepted slot');
      return `${id} becomes a follower and reads its promise (ballot ${after.np}) and ${slots} from disk.`;
    },
  },
  'LE.2': {
    says: 'A candidate that times out doubles its election timeout and tries again.',
    narrate: ({ id, before }) =>
      `${id} times out with only ${plural(before.promises.length, 'promise')} for ballot ${before.ballot}.`,
  },
  'LE.1': {
    says: 'A follower becomes a candidate when its election timeout expires.',
    narrate: ({ id }) => `${id} tries to become leader.`,
  },
};

export const phase1Text: RuleText<typeof phase1Rules> = {
  'MP.1': {
    says: 'Choose a ballot above any seen, and send one Prepare for all slots from the first unchosen one onward.',
    narrate: ({ id, after }) =>
      `${id} promises ballot ${after.ballot} to itself, and sends Prepare for all slots from ${firstUnchosen(after)} onward.`,
  },
  'MP.2': {
    says: 'Count one Promise per server for this ballot, and record what each reports.',
    narrate: ({ id, after, before, message }) => {
      const { reports } = message.body;
      const what = reports.length === 0 ? 'nothing' : slotsInWords(reports.map(({ slot }) => slot));
      const count =
        after.role === 'leader' && before.role !== 'leader'
          ? ''
          : `: ${plural(after.promises.length, 'promise')} so far, its own included`;
      return `${id} receives a Promise from ${message.from} that reports ${what}${count}.`;
    },
  },
  'MP.2s': {
    says: 'A promise for another ballot, or one more than needed, is ignored.',
    narrate: ({ id, message: { from, body } }) =>
      `${id} ignores the promise from ${from} for ballot ${body.ballot}: it is no longer waiting for it.`,
  },
  'MP.3': {
    says: 'With a quorum of promises, become leader. In each slot, adopt the value known to be chosen, or else that of the highest ballot reported.',
    narrate: ({ id, after, fired }) => {
      const { forced, horizon } = after.leading ?? { forced: {}, horizon: 0 };
      const slots = Object.keys(forced).map(Number);
      const gaps = gapsOf(after, { forced, horizon }).filter((slot) => !after.log.at(slot)?.entry.noop);
      const news = fired.notes.find(({ what }) => what === 'learned');
      const bound = slots.length > 0 ? ` It must keep the reported value in ${slotsInWords(slots)}.` : '';
      const open = gaps.length > 0 ? ` It treats ${slotsInWords(gaps)} as free.` : '';
      const told = news
        ? ` It learns that ${plural(news.at!, 'more slot')} ${news.at === 1 ? 'was' : 'were'} chosen.`
        : '';
      const quorum = listInWords(after.promises.map(({ from }) => from));
      return `That is a quorum (${quorum}): ${id} leads ballot ${after.ballot}.${told}${bound}${open}`;
    },
  },
  'MP.3e': {
    says: 'If phase 1 runs per slot, send a Prepare before each new command.',
    narrate: ({ id, after }) =>
      `${id} first sends Prepare for slot ${after.leading?.asking}, still in ballot ${after.ballot}.`,
  },
  'MP.3q': {
    says: 'With a quorum of promises for the slot, adopt any reported value and start phase 2.',
    narrate: ({ id, after }) => `${id} has a quorum of promises for slot ${after.leading?.prepared}.`,
  },
};

export const phase2Text: RuleText<typeof phase2Rules> = {
  'MP.4k': {
    says: 'Skip a slot that is known to be chosen.',
    narrate: () => '',
  },
  'MP.4': {
    says: 'Propose each adopted value again, in the new ballot.',
    narrate: ({ id, after, fired }) => {
      const slot = fired.notes[0]!.at!;
      const slots = Object.keys(after.leading?.forced ?? {}).map(Number);
      if (slots.length <= MAX_SENTENCES)
        return `${id} must propose ${commandAt(after, slot)} again for slot ${slot}, in ballot ${after.ballot}.`;
      // A long list is narrated once, at its last slot.
      return slot === Math.max(...slots)
        ? `${id} proposes all of them again, in ballot ${after.ballot}.`
        : '';
    },
  },
  'MP.5': {
    says: 'Fill each gap with a no-op, so that later slots can be executed.',
    narrate: ({ id, fired }) =>
      fired.notes[0]!.what === 'left open'
        ? `${id} leaves slot ${fired.notes[0]!.at} open.`
        : `${id} fills the gap in slot ${fired.notes[0]!.at} by proposing NOOP.`,
  },
  'MP.5c': {
    says: 'Optionally, fill a gap with the next queued command.',
    narrate: ({ id, after, fired }) => {
      const slot = fired.notes[0]!.at!;
      return `${id} fills the gap in slot ${slot} with ${commandAt(after, slot)}.`;
    },
  },
  'MP.6': {
    says: 'Run phase 2 for a new command in the next free slot, at most α slots past the chosen prefix.',
    narrate: ({ id, after, fired }) => {
      const slot = fired.notes[0]!.at!;
      return `${id} proposes ${commandAt(after, slot)} for slot ${slot} in ballot ${after.ballot}.`;
    },
  },
  'MP.7': {
    says: 'On a timeout, resend requests to servers that have not replied.',
    narrate: ({ id, after }) =>
      isPreparing(after) || after.tallies.length > 0 ? `${id} resends its unanswered requests.` : '',
  },
  'MP.8': {
    says: 'On a Nack with a higher ballot, step down. Retrying immediately could cause a livelock.',
    narrate: ({ id, before, message: { from, body } }) => {
      const leaves = before.role === 'leader' ? 'stops leading' : 'abandons';
      return `${id} learns of ballot ${body.np} from ${from} and ${leaves} ballot ${before.ballot}.`;
    },
  },
  'MP.8s': {
    says: 'On a Nack for an abandoned ballot, only record the higher number.',
    narrate: ({ id, message: { from, body } }) =>
      `${id} receives a Nack from ${from} for ballot ${body.ballot}, which it has already abandoned.`,
  },
  'MP.8a': {
    says: 'A leader that sees an acceptance in a higher ballot steps down. Otherwise it could report a slot as chosen in which its own value has lost.',
    narrate: ({ id, before, message: { from, body } }) =>
      `${id} learns of ballot ${body.ballot} from ${from} and stops leading ballot ${before.ballot}.`,
  },
  'LE.3': {
    says: 'A leader sends heartbeats that carry its ballot and its first unchosen slot.',
    narrate: ({ id, before }) =>
      before.role === 'leader' ? `${id} broadcasts a heartbeat.` : 'It announces this with a heartbeat.',
  },
};
