/** Compares the incremental judges with a search of the whole history, after every reply of random histories. */
import { expect, it } from 'vitest';
import { Rng } from '../../features/checker/logic/rng.ts';
import { afterReply, afterRequest, afterUnrequested, NO_REQUESTS, unjudgedKey } from './client-history.ts';
import { linearization, type Operation } from './linearizable.ts';
import { aborted, holding, invoked, returned } from './register-judge.ts';

it('agrees with the definition of linearizability, with repeated values and aborted writes', () => {
  const verdicts = { true: 0, false: 0 };
  for (let seed = 1; seed <= 800; seed++) {
    const rng = new Rng(seed);
    const [clients, values] = [2 + rng.below(4), 2 + rng.below(4)];
    const open = new Map<string, Operation>();
    const done: Operation[] = [];
    let copies = holding('0');
    for (let time = 1; time <= 30 && copies.length > 0; time++) {
      const client = `C${rng.below(clients)}`;
      const operation = open.get(client);
      const value = String(rng.below(values));
      if (!operation) {
        const isWrite = rng.chance(0.5);
        open.set(client, { kind: isWrite ? 'write' : 'read', value, from: time, to: Infinity });
        copies = invoked(copies, client, isWrite ? value : undefined);
        continue;
      }
      open.delete(client);
      const ended = rng.chance(0.1)
        ? []
        : [{ ...operation, to: time, ...(operation.kind === 'read' && { value }) }];
      const next = ended.length > 0 ? returned(copies, client, value) : aborted(copies, client);
      const holds = linearization([...done, ...ended, ...open.values()], '0') !== undefined;
      if (next.length > 0 !== holds) expect.fail(`seed ${seed}, time ${time}: should be ${holds}`);
      verdicts[`${holds}`]++;
      // A refused reply is taken back, so that histories get long.
      if (holds) {
        copies = next;
        done.push(...ended);
      } else open.set(client, operation);
    }
  }
  expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(1000);
});

it('keeps few states for many concurrent writes, and one after a read', () => {
  const writers = Array.from({ length: 25 }, (_, i) => `C${i}`);
  let copies = invoked(holding('0'), 'stuck reader');
  for (let round = 0; round < 4; round++) {
    for (const client of writers) copies = invoked(copies, client, `${client} ${round}`);
    for (const client of writers) copies = returned(copies, client, '');
    expect(copies).toHaveLength(25);
  }
  expect(returned(invoked(copies, 'C0'), 'C0', 'C7 3')).toHaveLength(1);
  expect(returned(invoked(copies, 'C0'), 'C0', 'C7 2')).toEqual([]);
});

/** `A>X=1` is a request, `A<X=1` its reply, `A<` gives it up, and `!X=1` is executed without a client. */
const historyOf = (text: string) =>
  text.split(', ').reduce((past, step, seq) => {
    if (step.startsWith('!')) return afterUnrequested(past, step.slice(1));
    return step[1] === '>'
      ? afterRequest(past, step[0]!, seq, step.slice(2))
      : afterReply(past, step[0]!, step.slice(2) || undefined);
  }, NO_REQUESTS);

it.each([
  ['A>X=1, A<X=1, B>X?, B<X is not set', 'X=1 was acknowledged to A'],
  ['A>X=1, B>X?, A<X=1, B<X is not set', undefined],
  ['A>Y=1, A<Y=1, B>X?, B<X is not set', undefined],
  ['A>X=1, B>X?, B<X=1, C>X?, C<X is not set', 'X=1 was read by B'],
  ['A>X=1, B>X?, B<X=1, B>X=2, B<X=2, A<X=1, C>X?, C<X=1', 'X=2 was acknowledged to B'],
  ['A>X=1, A<X=1, A>X=2, A<, B>X?, B<X=1', undefined],
  ['A>X=1, A<X=1, A>X=2, A<, B>X?, B<X=2', undefined],
  ['!X=1, A>X=2, A<X=2, B>X?, B<X=1', 'X=2 was acknowledged to A'],
  ['A>X=2, A<X=2, !X=1, B>X?, B<X=1', undefined],
  ['A>X=2, A<X=2, !X=1, B>X?, B<X=2', undefined],
  ['A>n, B>n, A<n=1, B<n=1, C>n?, C<n=1', 'the clients had counted to 2'],
  ['!n, !n, A>n, A<n=3, C>n?, C<n=2', 'the clients had counted to 3'],
  ['A>n, B>n, A<n=2, B<n=1, C>n?, C<n=2', undefined],
  ['A>n, A<n=1, C>n?, C<n=2', undefined],
])('in %s, the read misses: %s', (text, missed) => {
  expect(historyOf(text).stale?.missed).toBe(missed);
});

it('says so if it cannot judge a key', () => {
  const history = historyOf('A>X=5, A<X=5, A>X, A<X=6, A>X=1, A<X=1, B>X?, B<X=1');
  expect([history.stale, unjudgedKey(history)]).toEqual([undefined, 'X']);
  expect(unjudgedKey(historyOf('A>X=5, B>n'))).toBeUndefined();
});
