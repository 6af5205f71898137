/** Wraps a protocol's rules with checks that are too slow for the engine, and that name the rule at fault. */
import { DefinitionError } from '../../api/validate.ts';
import type { Effect } from '../../engine/effect.ts';
import { contentHash } from '../../engine/fingerprint.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Context, Kind, Rule } from '../../engine/rule.ts';
import type { Body } from '../../engine/world.ts';

const mapValues = <T>(
  record: Readonly<Record<string, T>>,
  map: (value: T, key: string) => T,
): Record<string, T> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));

function effectMistake(
  effect: Effect | undefined,
  nodes: readonly string[],
  timers: readonly string[],
): string | undefined {
  if (Array.isArray(effect)) return 'returned a nested array; spread it with ...';
  switch (effect?.do) {
    case undefined:
      return `returned ${JSON.stringify(effect)}, which is not an effect; use set, send, start or stop`;
    case 'send':
    case 'state': {
      const unknown = [effect.to].flat().filter((to) => !nodes.includes(to));
      if (unknown.length > 0) return `sends to ${unknown[0]}, but the nodes are ${nodes.join(', ')}`;
      return typeof effect.body?.type === 'string'
        ? undefined
        : "sends a message without a type, such as { type: 'Ack' }";
    }
    case 'start':
    case 'stop':
      return timers.includes(effect.timer)
        ? undefined
        : `uses the timer "${effect.timer}"; add it to the kind's timers`;
    default:
      return undefined;
  }
}

/** The same protocol, whose rules throw a `DefinitionError` on a mistake. `onFire` receives the id of each rule that fires. */
export function withStrictRules(protocol: Protocol, onFire: (rule: string) => void): Protocol {
  const withStrictKinds = (c: Context<unknown, Body>, id: string): Context<unknown, Body> => {
    const idsOf = (name: string): readonly string[] => {
      if (Object.hasOwn(protocol.kinds, name)) return c.idsOf(name);
      const message = `rule ${id} asks for the kind "${name}", but the kinds are ${Object.keys(protocol.kinds).join(', ')}`;
      throw new DefinitionError([{ path: ['rules', id], message }]);
    };
    // A proxy is faster than making each context the prototype of a new object.
    return new Proxy(c, {
      get: (context, key): unknown => (key === 'idsOf' ? idsOf : Reflect.get(context, key)),
    });
  };
  const strictRule = (kind: Kind, rule: Rule, id: string): Rule => ({
    ...rule,
    ...(rule.when && { when: (c: Context<unknown, Body>) => rule.when!(withStrictKinds(c, id)) }),
    then(c: Context<unknown, Body>) {
      const fail = (mistake: string): never => {
        throw new DefinitionError([{ path: ['rules', id], message: `rule ${id} ${mistake}` }]);
      };
      const before = contentHash([c.self, c.message]);
      const effects = rule.then(withStrictKinds(c, id));
      if (contentHash([c.self, c.message]) !== before)
        fail('changed a state or message in place; make a copy, as in set({ votes: [...self.votes, from] })');
      if (!Array.isArray(effects)) fail('must return an array of effects, such as [set({ count: 1 })]');
      const nodes = Object.keys(protocol.kinds).flatMap((name) => c.idsOf(name));
      for (const effect of effects as readonly Effect[]) {
        const mistake = effectMistake(effect, nodes, Object.keys(kind.timers(c.options)));
        if (mistake !== undefined) fail(mistake);
      }
      onFire(id);
      return effects;
    },
  });
  const strictKind = (kind: Kind, name: string): Kind => ({
    ...kind,
    rules: mapValues(kind.rules, (rule, id) => strictRule(kind, rule, id)),
    initial(id, peers, options) {
      const fail = (key: string, mistake: string): never => {
        throw new DefinitionError([
          { path: ['kinds', name, key], message: `kinds.${name}.${key} ${mistake}` },
        ]);
      };
      const state = kind.initial(id, peers, options);
      if (typeof state !== 'object' || !state)
        return fail('initial', 'must return an object, as in () => ({ count: 0 })');
      if (!kind.timers(options)) fail('timers', 'must return an object, as in () => ({})');
      const durable: readonly string[] = kind.durable(() => true);
      if (!Array.isArray(durable)) fail('durable', 'must return an array of field names');
      for (const field of durable)
        if (!(field in state)) fail('durable', `names "${field}", which is not a field of the initial state`);
      return state;
    },
  });
  return { ...protocol, kinds: mapValues(protocol.kinds, strictKind) };
}
