import type { RedirectTable } from './table.ts';

export const start: RedirectTable = {};
