/** A JavaScript interpreter, QuickJS. Code in it can reach nothing that is not handed in, and only strings are. */
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
  type QuickJSSyncVariant,
  type QuickJSWASMModule,
} from 'quickjs-emscripten-core';
import { LIMITS } from './limits.ts';
import { stepCounter, USUAL_INTERVAL } from './step-counter.ts';

/** An exception of the interpreted code, with its stack trace. */
export class GuestError extends Error {
  readonly type: string;
  readonly trace: string;

  constructor(type: string, message: string, trace: string) {
    super(message);
    this.type = type;
    this.trace = trace;
  }
}

export interface Engine {
  readonly variant: QuickJSSyncVariant;
  /** A heap that cannot grow. These builds cannot measure an allocation, so QuickJS's own memory limit misses most. */
  readonly heap: (bytes: number) => WebAssembly.Memory;
}

/** Private parts of the library. */
interface Internals {
  /** The address of a context. */
  readonly ctx: { readonly value: number };
  /** The public wrapper of this callback would catch the exception that abandons a run. */
  readonly module: { readonly callbacks: { shouldInterrupt: () => 0 | 1 } };
}

/** An async function, or a heap too full for the exception, can swallow an interruption. This many are tried. */
const MOST_INTERRUPTIONS = 5;

/** A longer pause between two reports, in ms, counts as this much, because the computer may have slept. */
const LONGEST_PAUSE = 700;

/** In characters. It has to reach from a helper to its handler. */
const LONGEST_TRACE = 4_000;

export class Interpreter {
  private steps = 0;
  private ms = 0;
  private lastReport = 0;
  private readonly countSteps: () => number;
  private interruptions = 0;
  /** Set when a run was abandoned, which leaves the heap unusable. */
  private abandoned: GuestError | undefined;
  private readonly vm: QuickJSContext;
  private readonly functions = new Map<string, QuickJSHandle>();

  /** Each has a heap of its own, which the garbage collector frees with it. */
  static async create({ variant, heap }: Engine): Promise<Interpreter> {
    const wasmMemory = heap(LIMITS.memory);
    return new Interpreter(
      await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory })),
      wasmMemory,
    );
  }

  private constructor(quickJs: QuickJSWASMModule, heap: WebAssembly.Memory) {
    this.vm = quickJs.newContext();
    this.countSteps = stepCounter(heap, (this.vm as unknown as Internals).ctx.value);
    this.vm.runtime.setMaxStackSize(LIMITS.stack);
    this.vm.runtime.setInterruptHandler(() => true);
    (quickJs as unknown as Internals).module.callbacks.shouldInterrupt = () => (this.isOverLimit() ? 1 : 0);
  }

  private isOverLimit(): boolean {
    const now = performance.now();
    this.ms += Math.min(now - this.lastReport, LONGEST_PAUSE);
    this.lastReport = now;
    this.steps += this.countSteps();
    if (this.ms <= LIMITS.time && this.steps <= LIMITS.checkpoints * USUAL_INTERVAL) return false;
    if (++this.interruptions <= MOST_INTERRUPTIONS) return true;
    throw (this.abandoned = new GuestError('InternalError', 'interrupted', ''));
  }

  /** Runs a script. `name` stands for it in stack traces. */
  evaluate(script: string, name: string): void {
    this.limited(() => this.vm.evalCode(script, name, { type: 'global' })).dispose();
  }

  /** Calls a global function that takes and returns a string. The function is looked up only once. */
  call(name: string, argument = ''): string {
    if (this.abandoned) throw this.abandoned;
    const { vm, functions } = this;
    if (!functions.has(name))
      functions.set(
        name,
        this.limited(() => vm.evalCode(name)),
      );
    const input = vm.newString(argument);
    try {
      return this.limited(() => vm.callFunction(functions.get(name)!, vm.undefined, input)).consume(
        (result) => (vm.typeof(result) === 'string' ? vm.getString(result) : ''),
      );
    } finally {
      if (!this.abandoned) input.dispose();
    }
  }

  private resetLimits(): void {
    this.steps = this.ms = this.interruptions = 0;
    this.lastReport = performance.now();
  }

  private limited(run: () => ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    this.resetLimits();
    const result = run();
    if (!result.error) return result.value;
    // Reading the exception can run its getters, which get a budget of their own.
    this.resetLimits();
    const thrown: unknown = this.vm.dump(result.error);
    // Dumping a promise disposes of it.
    if (result.error.alive) result.error.dispose();
    // Without memory, QuickJS cannot even create the exception.
    if (thrown === null || thrown === '') throw new GuestError('InternalError', 'out of memory', '');
    const { name = 'Error', message = thrown, stack = '' } = Object(thrown) as Record<string, unknown>;
    const text = (value: unknown, length: number = LIMITS.outputWidth): string =>
      (typeof value === 'string' ? value : (JSON.stringify(value) ?? '')).slice(0, length);
    throw new GuestError(text(name), text(message), text(stack, LONGEST_TRACE));
  }
}
