/** How the messages of Multi-Paxos are labeled. */
import { plural } from '../../engine/words.ts';
import { clientMessages } from '../kit/client-view-model.ts';
import type { PaxosBody } from './state.ts';
import { slotsInWords } from './words.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { isRefusal } from './facts.ts';

const range = (from: number, to: number): string => (from === to ? `${from}` : `${from}–${to}`);

const MESSAGES: MessageTable<PaxosBody> = {
  Prepare: ({ ballot, from }) => ({
    label: `Prepare ${ballot} · slots ${from}+`,
    face: `Prepare ${ballot}`,
    glyph: 'prepare',
    says: `promise ballot ${ballot}, and report what you have accepted from slot ${from} onward.`,
  }),
  Promise({ reports, ballot }) {
    const slots = reports.map(({ slot }) => slot);
    return {
      label: `Promise ${ballot}${slots.length > 0 ? ` · ${plural(slots.length, 'slot')}` : ''}`,
      face: `Promise ${ballot}`,
      cells: reports.map((report) => ({
        index: report.slot,
        epoch: report.ballot,
        text: report.entry.command,
      })),
      glyph: 'promise',
      shape: 'success',
      says: `I will accept no ballot below ${ballot}; ${slots.length > 0 ? `I report values in ${slotsInWords(slots)}` : 'I have nothing to report'}.`,
    };
  },
  Accept: ({ slot, entry, ballot, firstUnchosen }) => ({
    label: `Accept slot ${slot}: ${entry.command}`,
    cells: [{ index: slot, epoch: ballot, text: entry.command }],
    glyph: 'accept',
    says: `accept ${entry.command} for slot ${slot} in ballot ${ballot}; my first unchosen slot is ${firstUnchosen}.`,
  }),
  Accepted: ({ slot, entry, ballot }) => ({
    label: `Accepted slot ${slot}`,
    face: '✓',
    glyph: 'accepted',
    shape: 'success',
    says: `I have accepted ${entry.command} for slot ${slot} in ballot ${ballot}.`,
  }),
  Nack: ({ np, ballot }) => ({
    label: `Nack: promised ${np}`,
    glyph: '✕',
    epoch: np,
    says: `I reject ballot ${ballot}, because I have promised ${np}.`,
  }),
  Heartbeat: ({ firstUnchosen, ballot }) => ({
    label: firstUnchosen === 1 ? '♥' : `♥ to ${firstUnchosen - 1}`,
    glyph: '♥',
    shape: 'heartbeat',
    says: `heartbeat for ballot ${ballot}; my first unchosen slot is ${firstUnchosen}.`,
  }),
  Learn: ({ from, to }) => ({
    label: `Learn ${range(from, to)}`,
    glyph: 'chosen?',
    says: `what was chosen in ${range(from, to)}?`,
  }),
  Decided({ values }) {
    const slots = values.map(({ slot }) => slot);
    return {
      cells: values.map(({ slot, ballot, entry }) => ({ index: slot, epoch: ballot, text: entry.command })),
      label: `Decided ${range(slots[0]!, slots.at(-1)!)}`,
      glyph: 'chosen',
      shape: 'success',
      tone: 'plain',
      says: `here are the chosen values for ${slotsInWords(slots)}.`,
    };
  },
  ...clientMessages,
};

export const messageDisplay = messageDisplayFrom<PaxosBody>(MESSAGES, {
  isRefusal,
  epochOf: (body) => ('ballot' in body ? body.ballot : undefined),
});
