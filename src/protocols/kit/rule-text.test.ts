import { expect, it } from 'vitest';
import { bareRulesFor, type RuleText, withText } from './rule-text.ts';

type Ping = { readonly type: 'Ping'; readonly n: number } | { readonly type: 'Pong'; readonly echo: number };

const { onMessage, whenEnough } = bareRulesFor<null, Ping>();

const rules = {
  B: onMessage('Ping', { cite: 'Step 1', then: () => [] }),
  A: whenEnough('Pong', { cite: 'Step 2', then: () => [] }),
};

const text: RuleText<typeof rules> = {
  A: { says: 'Count pongs.', narrate: ({ fired }) => `${fired.proof[0]!.body.echo}` },
  B: { says: 'Ignore a ping.', narrate: ({ message }) => `${message.body.n}` },
};

it('gives each rule its text, and keeps the order of the rules', () => {
  expect(Object.entries(withText(rules, text))).toEqual([
    ['B', { ...rules.B, ...text.B }],
    ['A', { ...rules.A, ...text.A }],
  ]);
});

// The compiler checks these: each would be an error without its directive.
// @ts-expect-error B has no text.
withText(rules, { A: text.A });
// @ts-expect-error There is no rule C.
withText(rules, { ...text, C: { says: 'Unknown.' } });
// @ts-expect-error Every rule needs `says`.
withText(rules, { ...text, B: {} });
// @ts-expect-error A Ping has no echo.
withText(rules, { ...text, B: { says: '', narrate: ({ message }) => `${message.body.echo}` } });
// @ts-expect-error The proof consists of Pongs, which have no n.
withText(rules, { ...text, A: { says: '', narrate: ({ fired }) => `${fired.proof[0]!.body.n}` } });
// @ts-expect-error Text does not belong in the rule.
onMessage('Ping', { cite: '', says: 'Inline.', then: () => [] });
