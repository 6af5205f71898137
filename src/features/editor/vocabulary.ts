/** A protocol's lesson vocabulary, for completion and help. */
import { compilePhrase, type Phrase } from '../../engine/phrase.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { languageOf } from '../../course/lesson/language/script.ts';
import { usualNodes } from '../../course/lesson/playback/setup.ts';
import { displayName } from '../../engine/view-model.ts';

/** A phrase with what it means, or an example of it. */
export interface Entry {
  readonly phrase: Phrase;
  readonly says: string;
  /** The slot that holds a claim, if any. */
  readonly claim: string | undefined;
}

export interface Vocabulary {
  readonly verbs: readonly Entry[];
  readonly claims: readonly Entry[];
  /** Rules that can be switched off, and what that means. */
  readonly switches: Readonly<Record<string, string>>;
  /** Types of messages. */
  readonly messages: readonly string[];
  readonly timers: readonly string[];
  /** Protocol options and their descriptions. */
  readonly options: Readonly<Record<string, string>>;
  /** The default nodes. */
  readonly nodes: readonly string[];
}

export function vocabularyOf(protocol: Protocol): Vocabulary {
  const { verbs, claims } = languageOf(protocol);
  const named = (key: string): string => displayName(protocol.viewModel, key);
  const stimuli = Object.values(protocol.kinds).flatMap(({ rules }) =>
    Object.values(rules).map(({ stimulus }) => stimulus),
  );
  return {
    verbs: verbs.map(({ pattern, says, claim }) => ({
      phrase: compilePhrase(pattern),
      says,
      claim,
    })),
    claims: claims.map(({ pattern, says }) => ({ phrase: compilePhrase(pattern), says, claim: undefined })),
    switches: Object.fromEntries(Object.entries(protocol.switches).map(([id, { says }]) => [id, says])),
    messages: distinct(stimuli.flatMap((stimulus) => (stimulus.on === 'message' ? stimulus.types : []))).map(
      named,
    ),
    timers: distinct(stimuli.flatMap((stimulus) => (stimulus.on === 'timer' ? stimulus.timer : []))).map(
      named,
    ),
    options: Object.fromEntries(
      Object.entries(protocol.options).map(([id, { says, spelling }]) => [spelling ?? id, says]),
    ),
    nodes: usualNodes(protocol),
  };
}

const distinct = (words: readonly string[]): readonly string[] => [...new Set(words)];
