import type { RedirectTable } from './table.ts';

export const start: RedirectTable = {
  steps: {
    'where-next/enough': 'five-servers/bear',
    'where-next/falls': 'five-servers/promise',
    'where-next/known': 'five-servers/command',
    'where-next/parts': 'raft-one-leader/start',
    'where-next/way': 'five-servers/whole',
  },
  stops: {
    'five-servers/bear/elect-s1': 'five-servers/bear/crash-s5',
    'five-servers/bear/crash-s3': 'five-servers/bear/elect-s5',
    'where-next/enough/crash-s4': 'five-servers/bear/elect-s5',
    'where-next/enough/write-x': 'five-servers/bear/elect-s5',
    'where-next/falls/elect-s4': 'five-servers/promise/elect-s3',
    'where-next/falls/restart-s4': 'five-servers/promise/crash-s5',
    'where-next/falls/write-x': 'five-servers/promise/elect-s1',
    'where-next/parts/start': 'raft-one-leader/start/problem',
    'where-next/way/start': 'five-servers/whole/kubernetes',
  },
  questions: {
    'five-servers/bear': null,
    'where-next/enough': null,
    'where-next/falls': null,
  },
};
