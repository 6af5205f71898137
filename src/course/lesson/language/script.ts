/** Parses the actions and claims of lessons and scenario scripts. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { createScriptDriver } from '../../../simulator/drivers/script.ts';
import {
  bestPhrase,
  compilePhrase,
  type PhraseArgs,
  type PhraseFor,
  type PhraseProblem,
  type PhraseScope,
} from '../../../engine/phrase.ts';
import type { ClaimContext, ClaimSpec, Protocol } from '../../../engine/protocol.ts';
import { genericClaims } from './claims.ts';
import { genericVerbs, type Verb } from './actions.ts';

/** A parsed action. Claims inside it count events from moment `since`. */
export interface PlayableLine {
  readonly ok: true;
  play(run: Run, since: number): void;
}

/** `test` returns true, false, or a description of the actual state, which means false. */
export interface ParsedClaim {
  readonly ok: true;
  test(context: ClaimContext): boolean | string;
}

/** The parser for one protocol's actions and claims. */
export interface Language {
  action(text: string, scope: PhraseScope): PlayableLine | PhraseProblem;
  claim(text: string, scope: PhraseScope): ParsedClaim | PhraseProblem;
  /** Every verb, the protocol's own first: for help and for the editor. */
  readonly verbs: readonly Verb[];
  readonly claims: readonly ClaimSpec[];
}

/** A picture's labels read the same claims at every move, and parsing costs more than testing them. */
const KEPT_CLAIMS = 1000;

const languages = new WeakMap<Protocol, Language>();

/** The language of a protocol's lessons. */
export function languageOf(protocol: Protocol): Language {
  let language = languages.get(protocol);
  if (!language) languages.set(protocol, (language = createLanguage(protocol)));
  return language;
}

const compiled = <T extends Pick<Verb, 'pattern' | 'aliases'>>(
  specs: readonly T[],
): readonly PhraseFor<T>[] =>
  specs.flatMap((value) =>
    [value.pattern, ...(value.aliases ?? [])].map((pattern) => ({ phrase: compilePhrase(pattern), value })),
  );

function createLanguage(protocol: Protocol): Language {
  const verbs: readonly Verb[] = [...protocol.verbs, ...genericVerbs];
  const claims = [...protocol.claims, ...genericClaims(protocol)];
  const verbPhrases = compiled(verbs);
  const claimPhrases = compiled(claims);

  /** Replaces the display name of a timer or message type in the `{word}` slot by its internal name. */
  const internal = (args: PhraseArgs, isTimer: boolean): PhraseArgs => {
    const [word] =
      Object.entries(protocol.names).find(
        // Timer keys start with a lowercase letter, message types with a capital.
        ([key, name]) =>
          /^[a-z]/.test(key) === isTimer && name.toLowerCase() === String(args.word).toLowerCase(),
      ) ?? [];
    return word === undefined ? args : { ...args, word };
  };

  const parseClaim: Language['claim'] = (text, scope) => {
    const found = bestPhrase(claimPhrases, text, scope, 'claim');
    if (!found.ok) return found;
    const args = found.value.pattern.startsWith('{word} messages') ? internal(found.args, false) : found.args;
    return { ok: true, test: (context) => found.value.test(context, args) };
  };

  const parsed = new Map<string, ParsedClaim | PhraseProblem>();
  const readClaim: Language['claim'] = (text, scope) => {
    const key = `${scope.nodes.join()}\n${text}`;
    if (parsed.size > KEPT_CLAIMS) parsed.clear();
    if (!parsed.has(key)) parsed.set(key, parseClaim(text, scope));
    return parsed.get(key)!;
  };

  const readAction: Language['action'] = (text, scope) => {
    const found = bestPhrase(verbPhrases, text, scope, 'action');
    if (!found.ok) return found;
    const verb = found.value;
    const args = genericVerbs.includes(verb)
      ? internal(found.args, verb.pattern.startsWith('fire '))
      : found.args;
    if (verb.claim !== undefined) {
      const said = String(args[verb.claim]);
      const claim = readClaim(said, scope);
      if (!claim.ok) return { ...claim, column: claim.column + Math.max(0, text.indexOf(said)) };
    }
    return {
      ok: true,
      play(run, since) {
        const holds = (said: string): boolean => {
          const claim = readClaim(said, scope);
          return claim.ok && claim.test(claimContextOf(run, since)) === true;
        };
        verb.play(createScriptDriver(run), args, { protocol, holds });
      },
    };
  };
  return { action: readAction, claim: readClaim, verbs, claims };
}

/** The context for claims at the end of a run, with the events after moment `since`. */
export function claimContextOf(run: Run, since: number, other?: Run): ClaimContext {
  return {
    ...(other && { other: latest(other).world }),
    facts: run.protocol.facts,
    world: latest(run).world,
    history: latest(run).history,
    before: run.branch.moments[since]!.world,
    get events() {
      return run.branch.moments.slice(since + 1);
    },
    broken: latest(run).broken.map(({ property }) => property),
  };
}
