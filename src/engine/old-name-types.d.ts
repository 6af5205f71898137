/**
 * The types of the names in `old-names.ts`. The package's declarations include this file and the project's own
 * type check does not, so only users' protocols can use the old names.
 */
import type { NodeKinds } from '../protocols/kit/definition.ts';
import type { HeadlineOf } from '../protocols/kit/view-model-adapter.ts';
import type { ViewModel } from './view-model.ts';
import type { Body, Message, World } from './world.ts';

/** `T` with the keys that `Old` lists under their old names, at any depth and in what functions return. */
type WithOldKeys<T, Old extends Record<string, string>> = T extends (...args: infer A) => infer R
  ? (...args: A) => WithOldKeys<R, Old>
  : T extends readonly (infer E)[]
    ? readonly WithOldKeys<E, Old>[]
    : T extends object
      ? { [K in keyof T as K extends keyof Old ? Old[K] : K]: WithOldKeys<T[K], Old> }
      : T;

type OldSignatures = { signatures: 'seals'; signer: 'by'; isValid: 'good'; original: 'instead' };

declare module './world.ts' {
  interface World<S = unknown, B extends Body = Body> {
    /** @deprecated Use `inFlight`. */
    readonly flights: this['inFlight'];
    /** @deprecated Use `byzantine`. */
    readonly traitors: this['byzantine'];
  }
  interface Setup {
    /** @deprecated Use `cluster`. */
    readonly cast: this['cluster'];
  }
}

declare module '../protocols/kit/definition.ts' {
  interface WorldOf<K extends NodeKinds> {
    /** @deprecated Use `inFlight`. */
    readonly flights: this['inFlight'];
  }
}

declare module './rule.ts' {
  interface Context<S, B extends Body, M extends B = B> {
    /** @deprecated Use `idsOf`. */
    kin(kind: string): readonly string[];
    /** @deprecated Use `isEnabled`. */
    keeps(rule: string): boolean;
    /** @deprecated Use `isRunning`. */
    runs(timer: string): boolean;
  }
  interface Narrated<T> {
    /** @deprecated Use `narrate`. */
    readonly tells?: (input: T) => string;
  }
}

declare module './protocol.ts' {
  interface ClaimContext {
    /** @deprecated Use `events`. */
    readonly happenings: this['events'];
  }
  interface Protocol {
    /** @deprecated Use `viewModel`. */
    readonly portrait?: Partial<ViewModel>;
    /** @deprecated Use `searchClusters`. */
    readonly casts?: Protocol['searchClusters'];
    /** @deprecated Use `tolerates`. */
    readonly bears?: Protocol['tolerates'];
    /** @deprecated Use `symmetric`. */
    readonly alike?: Protocol['symmetric'];
  }
}

declare module './view-model.ts' {
  interface ViewModel {
    /** @deprecated Use `nodeDisplay`. */
    readonly face?: ViewModel['nodeDisplay'];
    /** @deprecated Use `messageDisplay`. */
    readonly capsule?: ViewModel['messageDisplay'];
    /** @deprecated Use `keyEvent` in the definition, and `keyEventText`. */
    readonly headline?: HeadlineOf;
    /** @deprecated Use `scenery`. */
    readonly stage?: ViewModel['scenery'];
    /** @deprecated Use `lazy`. */
    readonly further?: {
      readonly answers: readonly (keyof ViewModel)[];
      load(): Promise<Partial<ViewModel>>;
    };
    /** @deprecated Use `positionName`. */
    readonly position?: ViewModel['positionName'];
    /** @deprecated Use `faultBound`. */
    readonly bound?: ViewModel['faultBound'];
    /** @deprecated Use `absentNode`. */
    readonly leftOut?: ViewModel['absentNode'];
    /** @deprecated Use `signal`. */
    readonly scope?: ViewModel['signal'];
    /** @deprecated Use `instanceOf`. */
    readonly matter?: WithOldKeys<
      ViewModel['instanceOf'],
      { label: 'on'; sequenceNumber: 'place'; value: 'word' }
    >;
    /** @deprecated Use `quorumProgress`. */
    readonly notebooks?: WithOldKeys<ViewModel['quorumProgress'], { responses: 'answers' }>;
    /** @deprecated Use `electable`. */
    readonly candidacies?: WithOldKeys<
      ViewModel['electable'],
      { ineligible: 'bars'; votes: 'ballots'; granted: 'had' }
    >;
    /** @deprecated Use `received`. */
    readonly heard?: WithOldKeys<
      ViewModel['received'],
      OldSignatures & { value: 'said'; moreValues: 'also'; majority: 'counts'; relayed: 'below' }
    >;
    /** @deprecated Use `valency`. */
    readonly outlook?: WithOldKeys<
      ViewModel['valency'],
      { initialStates: 'starts'; inputs: 'says'; reachable: 'ends'; bivalentChance: 'open'; values: 'here' }
    >;
  }
  interface Sceneries {
    /** @deprecated Use `ticket-office`. */
    readonly theatre: true;
    /** @deprecated Use `valency`. */
    readonly post: true;
  }
}

declare module './view-model/network.ts' {
  interface NodeDisplay {
    /** @deprecated Use `received`. */
    readonly heard?: NodeDisplay['received'];
    /** @deprecated Use `timer`. */
    readonly ring?: NodeDisplay['timer'];
  }
  interface MessageDisplay {
    /** @deprecated Use `value`. */
    readonly word?: MessageDisplay['value'];
    /** @deprecated Use `original`. */
    readonly instead?: MessageDisplay['original'];
    /** @deprecated Use `signatures`. */
    readonly seals?: WithOldKeys<MessageDisplay['signatures'], OldSignatures>;
  }
  interface MessageShapes {
    /** @deprecated Use `heartbeat`. */
    readonly beat: true;
  }
}

declare module './view-model/logs.ts' {
  interface LogDisplay {
    /** @deprecated Use `snapshot`. */
    readonly folded?: LogDisplay['snapshot'];
  }
  interface DecidedCell {
    /** @deprecated Use `repliedTo`. */
    readonly told?: DecidedCell['repliedTo'];
  }
}

declare module './view-model/phases.ts' {
  interface Phase {
    /** @deprecated Use `perSequenceNumber`. */
    readonly byPlace?: Phase['perSequenceNumber'];
  }
}

declare module './view-model/operations.ts' {
  interface OperationBar {
    /** @deprecated Use `violates`. */
    readonly clashes?: OperationBar['violates'];
  }
}

declare module './adversary.ts' {
  interface Adversary<B extends Body = Body> {
    /** @deprecated Use `tampering`. */
    readonly scrolls?: {
      readonly authenticated?: true;
      words(message: Message<B>, world: World): readonly string[];
      reword(message: Message<B>, text: string, world: World): B;
    };
  }
}
