import { expect, it } from 'vitest';
import { BUDGETS, mayHaveMore, MOST_COUNTED, usedOf, DEFAULT_BOUNDS, withOneMore } from './bounds.ts';

it.each(BUDGETS)('spends the budget of %s without touching the others', (account) => {
  for (const budget of [0, 2, 99]) {
    const bounds = { ...DEFAULT_BOUNDS, [account]: budget };
    let budgetsUsed = 0;
    for (let i = 0; i < 20; i++)
      if (mayHaveMore(budgetsUsed, account, bounds)) budgetsUsed = withOneMore(budgetsUsed, account, bounds);
    expect(BUDGETS.map((one) => usedOf(budgetsUsed, one))).toEqual(
      BUDGETS.map((one) => (one === account ? Math.min(budget, MOST_COUNTED) : 0)),
    );
  }
});

it('does not count an unlimited budget', () => {
  const bounds = { ...DEFAULT_BOUNDS, crashes: Infinity };
  expect(withOneMore(0, 'crashes', bounds)).toBe(0);
  expect(mayHaveMore(MOST_COUNTED, 'crashes', bounds)).toBe(true);
});
