/**
 * The notation for messages that a Byzantine server constructs. A message is its type followed by its fields. A signed message quoted
 * inside another stands in parentheses with its signers: `NewView 1 with (ViewChange 1 from S2 S3 S4)`.
 */
import { type Adversary, type Forgery, MAX_FORGERY_LENGTH } from '../../engine/adversary.ts';
import { fingerprintOf } from '../../engine/fingerprint.ts';
import { knownSignatures } from '../../engine/signatures.ts';
import { didYouMean } from '../../engine/spelling.ts';
import { Certificate } from '../../engine/statements.ts';
import { isClient, equivocatingAdversary } from '../../engine/equivocation.ts';
import {
  type Body,
  type Message,
  type NodeId,
  nodeOf,
  nodesOf,
  type Signed,
  type World,
} from '../../engine/world.ts';

type OfType<B extends Body, T> = Extract<B, { readonly type: T }>;

/** The fields of a message worth trying. It is addressed to the other servers unless `to` says otherwise. */
export type SuggestedFields =
  | string
  | { readonly fields: string; readonly malformed?: boolean; readonly to?: readonly NodeId[] };

/** How one type of message is written. */
export interface MessageForm<S, B extends Body, M extends B = B> {
  /** The fields, for help and errors. Capitals are placeholders and brackets mark optional parts. */
  readonly syntax: string;
  /** Matches the fields, each with the space before it. Its groups are passed to `build`. */
  readonly pattern: RegExp;
  /** Receivers handle it with `onMessage` and do not store it as a signed statement. */
  readonly transient?: true;
  build(forger: Forger<S, B>, ...groups: (string | undefined)[]): M;
  suggest(forger: Forger<S, B>): readonly SuggestedFields[];
  /** Whether `written` is an acceptable short way to quote a message that a correct node has `sent`. */
  abbreviates?(written: M, sent: M): boolean;
}

/** A form for every message type except those that only clients sign. */
export type MessageForms<S, B extends Body, ClientType = never> = {
  readonly [T in Exclude<B['type'], ClientType>]: MessageForm<S, B, OfType<B, T>>;
};

type FormTable<S, B extends Body> = Readonly<Record<string, MessageForm<S, B>>>;

/** Writes a quoted message. */
export const quote = (message: string, signers: readonly NodeId[]): string =>
  `(${message} from ${signers.join(' ')})`;

export const malformed = (fields: string): SuggestedFields => ({ fields, malformed: true });

export const unique = <T>(values: readonly T[]): readonly T[] => [...new Set(values)];

/** Reads a numeric field that may have been left out. */
export function numberOr(digits: string | undefined, fallback = 0): number {
  if (digits === undefined) return fallback;
  if (digits.length > 15) throw new Error(`${digits} is too large: use at most 15 digits`);
  return Number(digits);
}

/** Runs of `size` consecutive nodes, wrapping around. Among four nodes, the runs of three are all the quorums. */
export const rotations = (nodes: readonly NodeId[], size: number): readonly (readonly NodeId[])[] =>
  nodes.length < size ? [] : nodes.map((_, i) => [...nodes, ...nodes].slice(i, i + size).sort());

/** The contents of each outermost pair of parentheses. */
function parenthesized(text: string): readonly string[] {
  const parts: string[] = [];
  let depth = 0;
  for (const character of text) {
    if (character === ')') depth--;
    if (depth > 0) parts[parts.length - 1] += character;
    else if (character === '(') parts.push('');
    else if (depth < 0 || !') '.includes(character))
      throw new Error(`unexpected "${character}" in "${text}": put each quoted message in parentheses`);
    if (character === '(') depth++;
  }
  if (depth > 0) throw new Error(`a closing parenthesis is missing in "${text}"`);
  return parts;
}

/** A Byzantine server with everything that it can build messages from. */
export class Forger<S, B extends Body> {
  readonly world: World;
  readonly id: NodeId;
  /** The receiver, once one is chosen. */
  readonly to: NodeId | undefined;
  readonly self: S;
  readonly servers: readonly NodeId[];
  readonly byzantine: readonly NodeId[];
  /** The states of all servers, its own included. */
  readonly states: readonly S[];
  private readonly forms: FormTable<S, B>;
  private signatures: readonly Signed[] | undefined;

  constructor(forms: FormTable<S, B>, world: World, id: NodeId, to?: NodeId) {
    this.forms = forms;
    this.world = world;
    this.id = id;
    this.to = to;
    this.self = nodeOf(world, id).state as S;
    this.servers = world.setup.cluster.byKind.get('server')!;
    this.byzantine = this.servers.filter((server) => server in world.byzantine);
    this.states = nodesOf(world, 'server').map(({ state }) => state as S);
  }

  // With these four, a forger can ask the protocol's own functions for quorum sizes and validity.
  get size(): number {
    return this.servers.length;
  }
  get options(): World['setup']['options'] {
    return this.world.setup.options;
  }
  idsOf(kind: string): readonly NodeId[] {
    return this.world.setup.cluster.byKind.get(kind) ?? [];
  }
  isEnabled(rule: string): boolean {
    return !this.world.off.includes(rule);
  }

  /** The signed messages of a type that it has seen, in an order that does not depend on where they are. */
  seen<T extends B['type']>(type: T): readonly Signed<OfType<B, T>>[] {
    this.signatures ??= [...knownSignatures(this.world)].sort(([a], [b]) => a - b).map(([, one]) => one);
    return this.signatures.filter((one): one is Signed<OfType<B, T>> => one.body.type === type);
  }

  /** The servers whose signature it can put on a matching message. */
  signers<T extends B['type']>(type: T, matches: (body: OfType<B, T>) => boolean): readonly NodeId[] {
    const seen = this.seen(type).filter(({ body }) => matches(body));
    return this.servers.filter((id) => this.byzantine.includes(id) || seen.some(({ by }) => by === id));
  }

  /** Checks the name of a server. */
  server(name: string): NodeId {
    if (this.servers.includes(name)) return name;
    throw new Error(`"${name}" is not a server: use one of ${this.servers.join(' ')}`);
  }

  read(text: string): B {
    const type = text.split(' ', 1)[0]!;
    const types = Object.keys(this.forms);
    if (!types.includes(type))
      throw new Error(
        `"${type}" is not a message that a ${nodeOf(this.world, this.id).kind} can sign: ${didYouMean(type, types) ?? `use one of ${types.join(', ')}`}`,
      );
    const form = this.forms[type]!;
    const match = form.pattern.exec(text.slice(type.length));
    if (!match) throw new Error(`cannot read "${text}": write ${type} ${form.syntax}`);
    return form.build(this, ...match.slice(1));
  }

  /** Reads quoted messages, giving one list of signatures for each. The engine checks afterwards that they are genuine. */
  quoted<T extends B['type']>(text: string | undefined, ...types: T[]): (readonly Signed<OfType<B, T>>[])[] {
    return parenthesized(text ?? '').map((part) => {
      const [, message, signers] = /^(.+) from ([^()]+)$/.exec(part.trim()) ?? [];
      if (!message || !signers)
        throw new Error(`"(${part})" names no signer: write ${quote(part, [this.id])}`);
      const written = this.read(message) as OfType<B, T>;
      if (!types.includes(written.type))
        throw new Error(`${written.type} cannot be quoted here: use ${types.join(' or ')}`);
      return signers.split(/[ ,]+/).map((name) => this.signed(this.server(name), written));
    });
  }

  /** Reads the signatures on exactly one quoted message. */
  quotedOne<T extends B['type']>(text: string | undefined, ...types: T[]): readonly Signed<OfType<B, T>>[] {
    const [only, second] = this.quoted(text, ...types);
    if (!only || second)
      throw new Error(`quote exactly one ${types.join(' or ')} here, with all its signers`);
    return only;
  }

  private signed<M extends B>(by: NodeId, written: M): Signed<M> {
    if (this.byzantine.includes(by)) return { by, body: written };
    const sent = this.seen(written.type).filter((one) => one.by === by);
    const found =
      sent.find(({ body }) => fingerprintOf(body) === fingerprintOf(written)) ??
      sent.find(({ body }) => this.forms[written.type]!.abbreviates?.(written, body));
    return (found as Signed<M> | undefined) ?? { by, body: written };
  }
}

/** Assembles a certificate, making sure that an invalid one never has the fingerprint of a valid one. */
export function assemble<B extends Body>(
  proof: readonly Signed<B>[],
  isValid: (certificate: Certificate<B>) => boolean,
): Certificate<B> {
  return new Certificate(proof, !isValid(new Certificate(proof)));
}

function suggestions<S, B extends Body>(
  forms: FormTable<S, B>,
  world: World,
  id: NodeId,
  only: string | undefined,
): readonly Forgery[] {
  const forger = new Forger(forms, world, id);
  if (!(id in world.byzantine)) return [];
  const peers = forger.servers.filter((server) => server !== id);
  const found = new Map<string, Forgery>();
  for (const [type, form] of Object.entries(forms))
    for (const suggested of only === undefined || only === type ? form.suggest(forger) : []) {
      const one = typeof suggested === 'string' ? { fields: suggested } : suggested;
      const text = `${type} ${one.fields}`;
      const key = one.to ? `${text} to ${one.to.join(' ')}` : text;
      if (found.has(key) || text.length > MAX_FORGERY_LENGTH) continue;
      let body: B | undefined;
      found.set(key, {
        text,
        type,
        signed: !form.transient,
        to: one.to ?? peers,
        malformed: one.malformed ?? false,
        get body(): B {
          return (body ??= forger.read(text));
        },
      });
    }
  return [...found.values()];
}

const syntaxOf = <S, B extends Body>(forms: FormTable<S, B>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(forms).map(([type, { syntax }]) => [type, `${type} ${syntax}`]));

/** An adversary that can equivocate, stay silent, rewrite its messages in flight and construct any message in `forms`. */
export function byzantineAdversary<S, B extends Body>(spec: {
  readonly forms: FormTable<S, B>;
  /** The messages of Byzantine clients, if the protocol tolerates them. */
  readonly clientForms?: FormTable<S, B>;
  /** Display names, which may be written in place of the message types. */
  readonly names?: Readonly<Record<string, string>>;
  readonly example: string;
  /** Small changes to a message in flight, by name. */
  readonly mutations: (message: Message<B>, forger: Forger<S, B>) => Readonly<Record<string, B>>;
  /** Expands a shorthand into the notation. */
  readonly expand?: (text: string, forger: Forger<S, B>) => string;
}): Adversary {
  const { forms, clientForms, example, mutations, expand } = spec;
  const types = new Map(Object.entries(spec.names ?? {}).map(([type, name]) => [name, type]));
  const withTypes = (text: string): string =>
    text.replaceAll(
      /(^|\()([\w-]+)/g,
      (_, before: string, name: string) => before + (types.get(name) ?? name),
    );
  const allForms = { ...forms, ...clientForms };
  const formsOf = (id: NodeId, { setup }: World): FormTable<S, B> =>
    isClient(id, setup) ? (clientForms ?? {}) : forms;
  const mutationsOf = (message: Message, world: World): Readonly<Record<string, B>> =>
    message.from in world.byzantine
      ? mutations(message as Message<B>, new Forger(forms, world, message.from, message.to))
      : {};
  const forge = (text: string, from: NodeId, to: NodeId, world: World): B => {
    const forger = new Forger(formsOf(from, world), world, from, to);
    if (!clientForms) forger.server(from);
    if (text.length > MAX_FORGERY_LENGTH)
      throw new Error(`the message is too long: use at most ${MAX_FORGERY_LENGTH} characters`);
    return forger.read(withTypes(expand?.(text, forger) ?? text));
  };
  return {
    ...equivocatingAdversary,
    ways(node, setup) {
      const ways = equivocatingAdversary.ways(node, setup);
      return ways.length === 0 && !clientForms
        ? ways
        : [
            ...ways,
            { text: 'lies', says: 'It follows the protocol, except where you change or add a message.' },
          ];
    },
    statements: (world, node) =>
      isClient(node, world.setup) ? [] : equivocatingAdversary.statements(world, node),
    tampering: {
      authenticated: true,
      replacements: (message, world) => Object.keys(mutationsOf(message, world)),
      rewrite(message, text, world) {
        const { from, to, body } = message;
        const choices = mutationsOf(message, world);
        if (Object.hasOwn(choices, text)) return choices[text]!;
        if (withTypes(text).split(' ', 1)[0] === body.type) return forge(text, from, to, world);
        const remedies = [...Object.keys(choices), `${body.type} ${allForms[body.type]?.syntax ?? ''}`];
        throw new Error(`${from} cannot sign "${text}" here: write ${remedies.join(', or ')}`);
      },
    },
    forgery: {
      example,
      syntax: syntaxOf(forms),
      ...(clientForms && { clientSyntax: syntaxOf(clientForms) }),
      signs: ({ type }) => !allForms[type]!.transient,
      forge,
      suggest: (world, id, type) => suggestions(formsOf(id, world), world, id, type),
    },
  };
}
