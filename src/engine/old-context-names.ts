/** The earlier names of a rule's context. They are apart from `old-names.ts`, which loads only with a user's protocol. */
import type { Context } from './rule.ts';
import type { Body } from './world.ts';

/** The base of a rule's context. Methods on the prototype cost protocols nothing unless they call them. */
export abstract class OldContextNames {
  kin(this: Context<unknown, Body>, kind: string): readonly string[] {
    return this.idsOf(kind);
  }
  keeps(this: Context<unknown, Body>, rule: string): boolean {
    return this.isEnabled(rule);
  }
  runs(this: Context<unknown, Body>, timer: string): boolean {
    return this.isRunning(timer);
  }
}
