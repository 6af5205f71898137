/** How VR's messages are labeled, with the names and fields that the paper gives them. */
import { clientMessages } from '../kit/client-view-model.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { refusesClient } from '../kit/client-facts.ts';
import type { Entry, LogState, VrBody } from './state.ts';
import type { LogCell, MessageDisplay } from '../../engine/view-model.ts';
import { membersInShort } from '../kit/members.ts';
import { groupAskedFor } from './epochs.ts';

/** A longer log is abbreviated to its last entries. */
const ENTRIES_SHOWN = 6;

const listOf = (entries: readonly Entry[]): string =>
  `[${entries.length > ENTRIES_SHOWN ? '…, ' : ''}${entries
    .slice(-ENTRIES_SHOWN)
    .map(({ command }) => command)
    .join(', ')}]`;

const logFields = ({ log, commit }: LogState): string =>
  `log ${listOf(log.slice(Math.max(1, log.length - ENTRIES_SHOWN)))}, op-number ${log.length}, commit-number ${commit}`;

/** Abbreviates a reconfiguration request for its log cell. */
export function inShort<C extends Pick<LogCell, 'text' | 'kind'> | undefined>(cell: C): C {
  const group = groupAskedFor(cell?.text);
  return cell && group ? { ...cell, text: membersInShort([group]), kind: 'members' } : cell;
}

/** The entries up to op-number `last`. */
const cellsOf = (entries: readonly Entry[], last: number): readonly LogCell[] =>
  entries.map(({ command, view }, i) =>
    inShort({ index: last - entries.length + 1 + i, epoch: view, text: command }),
  );

const carryingLog = (face: string, { log }: LogState): Pick<MessageDisplay, 'face' | 'cells'> => ({
  face,
  cells: cellsOf(log.slice(Math.max(1, log.length - ENTRIES_SHOWN)), log.length),
});

const MESSAGES: MessageTable<VrBody> = {
  Prepare: ({ view, entry, n, commit }) => ({
    subject: entry.command,
    cells: cellsOf([entry], n),
    glyph: 'prepare',
    contents: `view ${view}, request ${entry.command}, op-number ${n}, commit-number ${commit}`,
  }),
  PrepareOK: ({ view, n }) => ({
    subject: n,
    face: '✓',
    glyph: 'OK',
    shape: 'success',
    contents: `view ${view}, op-number ${n}`,
  }),
  Commit: ({ view, commit }) => ({
    subject: commit,
    glyph: 'commit',
    shape: 'heartbeat',
    contents: `view ${view}, commit-number ${commit}`,
  }),
  Lease: ({ view }) => ({ glyph: 'lease', shape: 'success', tone: 'gold', contents: `view ${view}` }),
  StartViewChange: ({ view }) => ({ glyph: `view ${view}?`, isAllToAll: true, contents: `view ${view}` }),
  DoViewChange: (body) => ({
    ...carryingLog('DoViewChange', body),
    glyph: 'my log',
    contents: `view ${body.view}, v′ = ${body.lastNormal}, ${logFields(body)}`,
  }),
  StartView: (body) => ({
    ...carryingLog('StartView', body),
    glyph: `view ${body.view}`,
    shape: 'success',
    tone: 'epoch',
    contents: `view ${body.view}, ${logFields(body)}`,
  }),
  GetState: ({ view, n }) => ({
    glyph: 'state?',
    tone: 'plain',
    contents: `view ${view}, after op-number ${n}`,
  }),
  NewState: ({ view, entries, after, commit }) => ({
    cells: cellsOf(entries, after + entries.length),
    glyph: 'state',
    shape: 'success',
    tone: 'plain',
    contents: `view ${view}, ${listOf(entries)} after op-number ${after}, commit-number ${commit}`,
  }),
  Recovery: ({ nonce }) => ({
    subject: nonce,
    glyph: `recover ${nonce}?`,
    tone: 'gold',
    contents: `nonce ${nonce}`,
  }),
  RecoveryResponse: ({ view, nonce, standing }) => ({
    subject: nonce,
    ...(standing && carryingLog('', standing)),
    glyph: `reply ${nonce}`,
    shape: 'success',
    tone: standing ? 'ok' : 'plain',
    contents: `view ${view}, nonce ${nonce}, ${standing ? logFields(standing) : 'no log'}`,
  }),
  StartEpoch: ({ epoch, members, log }) => ({
    glyph: `epoch ${epoch}`,
    tone: 'gold',
    contents: `epoch ${epoch}, configuration ${members.join(' ')}, log up to op-number ${log.length}`,
  }),
  EpochStarted: ({ epoch }) => ({
    glyph: 'started',
    shape: 'success',
    tone: 'gold',
    contents: `epoch ${epoch}`,
  }),
  ...clientMessages,
};

export const messageDisplay = messageDisplayFrom<VrBody>(MESSAGES, {
  isRefusal: refusesClient,
  epochOf: (body) => ('view' in body ? body.view : undefined),
});
