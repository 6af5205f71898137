/** Turns a file of handlers into a kind of node, with one rule for each handler. */
import type { Declarations } from '../../engine/declarations.ts';
import { type Effect, note, send, stop } from '../../engine/effect.ts';
import { ProtocolError } from '../../engine/fingerprint.ts';
import { type Context, type Kind, type NarrationInput, type Rule, rulesFor } from '../../engine/rule.ts';
import type { Body } from '../../engine/world.ts';
import {
  codec,
  missingHandler,
  type Program,
  timeoutHandler,
  trustedProgram,
  type Variables,
} from './program.ts';
import { TAMPERED } from './read-result.ts';
import type { Call } from './runner.ts';
import type { CodeMistake, Handlers, HandlerState, Records } from './types.ts';

type State = HandlerState<Variables>;
type Turn = Context<State, Body>;

export interface HandlerOptions<S> extends Declarations<HandlerState<S>> {
  /** The prefix of node ids. Default: `S`. */
  readonly letter?: string;
  /** The other kinds to which it sends messages. */
  readonly sendsTo?: readonly string[];
  /** Turns the text of a command into what `onCommand` receives. Default: the text itself. */
  readonly readCommand?: (text: string) => unknown;
}

export interface ProgramOptions<S> extends HandlerOptions<S> {
  /** Says what is wrong with the variables that a handler left behind. Its step then has no effect. */
  readonly check?: (state: Variables) => string | undefined;
  readonly narrate?: (input: NarrationInput<HandlerState<S>, Body>) => string;
  /** Records a mistake in the node's state, where a property can find it, instead of throwing. */
  readonly recordsMistakes?: boolean;
}

/** The rule that reports a message without a handler. It never fires in a correct program. */
export const UNHANDLED = 'unhandled';

const NO_RECORDS: Records = { $disk: {}, $applied: [], $commands: [], $replies: [] };

/** A node's own variables, without the simulator's records. */
export function variablesOf(state: Records): Variables {
  const { $disk: _, $applied: _a, $commands: _c, $replies: _r, $mistake: _m, ...variables } = state;
  return variables;
}

const texts = new WeakMap<object, string>();

function textOf(value: object, part: () => unknown): string {
  let text = texts.get(value);
  if (text === undefined) texts.set(value, (text = codec.write(part(), 'a value')));
  return text;
}

/** The records after a handler's calls. Those that did not change keep their identity. */
function recorded({ $disk, $applied, $commands, $replies }: Records, calls: readonly Call[]): Records {
  for (const call of calls) {
    if (call[0] === 'apply') $applied = [...$applied, call[1]];
    else if (call[0] === 'reply') $replies = [...$replies, { command: call[1], result: call[2] }];
    else if (call[0] === 'persist' && $disk[call[1]] !== call[2]) $disk = { ...$disk, [call[1]]: call[2] };
  }
  return { $disk, $applied, $commands, $replies };
}

const effectOf = (call: Call): Effect<State> | undefined =>
  call[0] === 'send'
    ? send(call[1], call[2])
    : call[0] === 'setTimer'
      ? { do: 'start', timer: call[1], ...(call[2] !== undefined && { length: call[2] }) }
      : call[0] === 'clearTimer'
        ? stop(call[1])
        : undefined;

export function kindOfProgram<S>(program: Program, options: ProgramOptions<S>): Kind<HandlerState<S>> {
  const {
    letter = 'S',
    sendsTo = [],
    readCommand,
    check,
    narrate,
    recordsMistakes,
    ...declarations
  } = options;
  const { handlers, timers } = program;

  function failed({ self }: Turn, mistake: CodeMistake): Effect<State> {
    if (!recordsMistakes) throw new ProtocolError(mistake.says);
    return { do: 'replace', state: { ...self, $mistake: mistake } };
  }

  function run(c: Turn, handler: string, args: string, command?: string): readonly Effect<State>[] {
    const { self, id, peers } = c;
    const place = textOf(peers, () => [
      id,
      peers,
      [id, ...peers, ...sendsTo.flatMap((kind) => c.idsOf(kind))].sort(),
    ]);
    const before = textOf(self, () => variablesOf(self));
    const outcome = program.call(
      `["${handler}",${place.slice(1, -1)},${self.$applied.length},${before},[${args}]]`,
    );
    const effects: Effect<State>[] = outcome.output.map((line) => note('logged', { because: line }));
    if (outcome.mistake) return [...effects, failed(c, outcome.mistake)];
    const isKnown = (to: string): boolean =>
      peers.includes(to) || to === id || sendsTo.some((kind) => c.idsOf(kind).includes(to));
    if (outcome.calls.some((call) => call[0] === 'send' && !isKnown(call[1])))
      return [...effects, failed(c, { says: TAMPERED })];
    let records = recorded(self, outcome.calls);
    if (command !== undefined) records = { ...records, $commands: [...records.$commands, command] };
    const { $disk, $applied, $commands, $replies } = records;
    const isSame =
      $disk === self.$disk &&
      $applied === self.$applied &&
      $commands === self.$commands &&
      $replies === self.$replies;
    if (!isSame || outcome.text !== before || self.$mistake) {
      const says =
        check?.(outcome.state) ??
        ($disk === self.$disk ? undefined : check?.({ ...outcome.state, ...$disk }));
      if (says !== undefined) return [...effects, failed(c, { says })];
      const state = { ...outcome.state, $disk, $applied, $commands, $replies };
      texts.set(state, outcome.text);
      effects.push({ do: 'replace', state });
    }
    for (const call of outcome.calls) {
      const effect = effectOf(call);
      if (effect) effects.push(effect);
    }
    return effects;
  }

  const on = rulesFor<State, Body>();
  const spec = (says: string, then: (c: Turn) => readonly Effect<State>[]) => ({
    cite: 'Your code',
    says,
    then,
    ...(narrate && { narrate: narrate as NonNullable<Rule<State>['narrate']> }),
  });

  function ruleOf(handler: string): Rule<State> {
    const timer = Object.keys(timers).find((name) => timeoutHandler(name) === handler);
    if (timer !== undefined)
      return on.onTimer(
        timer,
        spec(`Runs when the ${timer} timer expires.`, (c) => run(c, handler, '')),
      );
    if (handler === 'onStart')
      return on.onBoot(spec('Runs when the node starts or restarts.', (c) => run(c, handler, '')));
    if (handler === 'onCommand')
      return on.onCommand(
        spec('Runs when a client sends a command.', (c) =>
          run(c, handler, codec.write(readCommand?.(c.command) ?? c.command, 'the command'), c.command),
        ),
      );
    const type = handler.slice(2);
    return on.onMessage(
      type,
      spec(`Runs when a ${type} message arrives.`, (c) =>
        run(c, handler, `${JSON.stringify(c.from)},${textOf(c.message, () => c.message)}`),
      ),
    );
  }

  const unhandled = on.onAnyMessage(
    spec('Any other message is a mistake.', (c) => {
      const { type } = c.message;
      const remedy = /^\p{Lu}[\p{L}\p{N}_]{0,59}$/u.test(type)
        ? missingHandler(`on${type}`, handlers, 'node, from, message')
        : 'A type is one word that starts with a capital letter, such as RequestVote.';
      return [failed(c, { says: `The message type "${type.slice(0, 60)}" has no handler. ${remedy}` })];
    }),
  );

  const kind: Kind<State> = {
    ...(declarations as Declarations<State>),
    letter,
    initial: (id, peers) => ({ ...program.initial(id, peers), ...NO_RECORDS }),
    durable: () => ['$disk', '$commands', '$replies'],
    recover: (state) => ({ ...state, ...state.$disk }),
    timers: () => timers,
    rules: {
      ...Object.fromEntries(handlers.map((handler) => [handler, ruleOf(handler)])),
      [UNHANDLED]: unhandled,
    },
  };
  return kind as unknown as Kind<HandlerState<S>>;
}

/** A kind of node from plain handlers, such as `import * as server from './server.ts'`. */
export const kindFromHandlers = <S>(
  handlers: Handlers<S>,
  options: HandlerOptions<NoInfer<S>> = {},
): Kind<HandlerState<S>> => kindOfProgram(trustedProgram(handlers), options);
