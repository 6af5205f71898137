/** The text of the rules in `../view-change.ts`. */
import type { Note } from '../../../engine/effect.ts';
import { noted, senders } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { viewChangeRules } from '../view-change.ts';
import type { Defect } from '../view-change-checks.ts';

function reasonOf(note: Note): string {
  const defect = note as Defect;
  const where = defect.signer === undefined ? '' : `in the VIEW-CHANGE from ${defect.signer}, `;
  switch (defect.because) {
    case 'checkpoint signers':
      return `${where}too few different replicas signed checkpoint ${defect.n}`;
    case 'prepare signers':
      return `${where}too few different backups signed the certificate for sequence number ${defect.n}`;
    case 'prepared view':
      return `${where}the certificate for sequence number ${defect.n} is not from an earlier view`;
    case 'water mark':
      return `${where}sequence number ${defect.n} is above the high water mark`;
    case 'other view':
      return `the VIEW-CHANGE from ${defect.signer} is for view ${defect.view}`;
    case 'reminder':
      return `the message from ${defect.signer} is only a reminder`;
    case 'no quorum':
      return `it needs VIEW-CHANGE messages from ${defect.needed} different replicas and has ${defect.count}`;
    case 'not primary':
      return `${note.about} is not the primary of view ${defect.view}`;
    case 'orders':
      return 'its PRE-PREPAREs do not follow from its VIEW-CHANGE messages';
  }
}

export const viewChangeText: RuleText<typeof viewChangeRules> = {
  'VC.1': {
    says: 'When its timer expires, a replica leaves the view and multicasts a VIEW-CHANGE with its stable checkpoint and prepared certificates.',
    narrate: (t) => `${t.id} times out and starts a view change to view ${noted(t, 'left')!.at}.`,
  },
  'VC.2': {
    says: 'If f + 1 replicas send valid VIEW-CHANGE messages for later views, one of them is correct. A replica joins the lowest of those views.',
    narrate: (t) => `${t.id} follows ${senders(t)} and starts a view change to view ${noted(t, 'left')!.at}.`,
  },
  'VC.3': {
    says: 'A replica rejects a VIEW-CHANGE unless a quorum has signed its checkpoint, and each prepared certificate has enough different backups of an earlier view to form a quorum with the primary.',
    narrate: (t) => `${t.id} rejects the VIEW-CHANGE from ${senders(t)}: ${reasonOf(noted(t, 'refused')!)}.`,
  },
  'NV.1': {
    says: 'With valid VIEW-CHANGE messages from a quorum, the new primary multicasts a NEW-VIEW. Prepared requests keep their sequence numbers, and null requests fill the gaps.',
    narrate: (t) =>
      `${t.id} starts view ${noted(t, 'entered')!.at} with the VIEW-CHANGE messages of ${senders(t)}.`,
  },
  'NV.2': {
    says: 'A backup accepts a NEW-VIEW from the new primary if it holds valid VIEW-CHANGE messages for that view from a quorum of different replicas, and its PRE-PREPAREs follow from them.',
    narrate: (t) => `${t.id} enters view ${noted(t, 'entered')!.at}.`,
  },
  'NV.3': {
    says: 'A backup rejects a NEW-VIEW that fails any of these checks.',
    narrate: (t) => `${t.id} rejects the NEW-VIEW from ${senders(t)}: ${reasonOf(noted(t, 'refused')!)}.`,
  },
  'VC.4': {
    says: 'Once a quorum has moved to this view or a later one, a replica starts its timer. The timeout doubles with each view that makes no progress.',
    narrate: (t) => `${t.id} starts its timer and waits for view ${noted(t, 'awaited')!.at} to begin.`,
  },
};
