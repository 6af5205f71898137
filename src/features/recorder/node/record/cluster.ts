/** Turns the raw lines of one run into public ones, in the same order. */
import type { OwnFields, RecordingLine } from '../../logic/format.ts';
import { publicFields } from './raw-fields.ts';
import type { RawClusterLine, RawLifeLine } from './raw-line.ts';

interface Call {
  readonly id: number;
  answered: boolean;
}

interface Life {
  readonly id: string;
  readonly node: number;
  readonly entryIds: number[];
  /** The call whose request each goroutine is handling. */
  readonly requests: Map<string, number>;
  /** The call whose reply each goroutine has received and not yet acted on. */
  readonly replies: Map<string, number>;
  removed: boolean;
}

export class RecordedCluster {
  /** A crashed server's goroutines run on, but its life is no longer here. */
  readonly #lives = new Map<string, Life>();
  readonly #calls = new Map<string, Call>();
  /** The names of each server's latest connections. */
  readonly #ends = new Map<number, readonly string[]>();
  readonly #enabledEnds = new Set<string>();
  readonly #linksDown = new Set<string>();
  readonly #write: (line: RecordingLine) => void;
  readonly #entryId: (value: OwnFields) => number;

  constructor(write: (line: RecordingLine) => void, entryId: (value: OwnFields) => number) {
    this.#write = write;
    this.#entryId = entryId;
  }

  get started(): boolean {
    return this.#ends.size > 0;
  }

  /** The server of each life that is running. */
  get running(): ReadonlyMap<string, number> {
    return new Map([...this.#lives].map(([id, { node }]) => [id, node]));
  }

  read(line: RawClusterLine): void {
    if (line.kind === 'start') this.#start(line.life, line.node, line.ends);
    else if (line.kind === 'link') {
      if (line.up) this.#enabledEnds.add(line.end);
      else this.#enabledEnds.delete(line.end);
      this.#writeLinks();
    } else if (line.kind === 'remove') {
      const life = this.#lifeOf(Number(/\d+$/.exec(line.server)?.[0]));
      if (life) life.removed = true;
    } else {
      const life = this.#lives.get(line.life);
      if (life) this.#readLife(life, line);
    }
  }

  #lifeOf(node: number): Life | undefined {
    return [...this.#lives.values()].find((life) => life.node === node);
  }

  #start(id: string, node: number, ends: readonly string[]): void {
    const earlier = this.#lifeOf(node);
    if (earlier) this.#crash(earlier);
    this.#lives.set(id, { id, node, entryIds: [], requests: new Map(), replies: new Map(), removed: false });
    this.#ends.set(node, ends);
    this.#write({ kind: 'start', node, servers: ends.length });
    this.#writeLinks();
  }

  #crash({ id, node }: Life): void {
    this.#lives.delete(id);
    this.#write({ kind: 'crash', node });
  }

  /** Until the first call, the tester is only wiring the cluster up. */
  #writeLinks(): void {
    if (this.#calls.size === 0) return;
    for (const [from, ends] of this.#ends)
      for (const [to, end] of ends.entries()) {
        const link = `${from} ${to}`;
        const up = this.#enabledEnds.has(end);
        const wasUp = !this.#linksDown.has(link);
        if (from === to || up === wasUp) continue;
        if (up) this.#linksDown.delete(link);
        else this.#linksDown.add(link);
        this.#write({ kind: 'link', from, to, up });
      }
  }

  #readLife(life: Life, line: RawLifeLine): void {
    const { node, entryIds } = life;
    switch (line.kind) {
      case 'entry':
        entryIds[line.id] = this.#entryId(line.value);
        return;
      case 'copy':
        // The next life starts from this copy, so exactly the saves before it survive.
        if (life.removed) this.#crash(life);
        return;
      case 'kill':
        return this.#crash(life);
      case 'state': {
        const { goroutine = '', source, unlocked } = line;
        const cause = life.replies.get(goroutine) ?? life.requests.get(goroutine);
        // The goroutine may go on to other work, which the reply did not cause.
        life.replies.delete(goroutine);
        const set = publicFields(line.set, entryIds);
        return this.#write({ kind: 'state', node, set, cause, unlocked, ...(source && { source }) });
      }
      case 'save':
        return this.#write({ kind: 'save', node, set: line.set && publicFields(line.set, entryIds) });
      case 'apply':
        return this.#apply(node, line.body);
      case 'send': {
        const id = this.#calls.size + 1;
        this.#calls.set(line.id, { id, answered: false });
        if (id === 1) this.#writeLinks();
        const type = line.method.slice(line.method.lastIndexOf('.') + 1);
        return this.#write({
          kind: 'send',
          id,
          from: node,
          to: line.to,
          type,
          body: publicFields(line.body, entryIds),
          ...(line.source && { source: line.source }),
        });
      }
      default:
        return this.#continueCall(life, line);
    }
  }

  #continueCall(life: Life, line: Extract<RawLifeLine, { kind: 'deliver' | 'reply' | 'return' }>): void {
    const call = this.#calls.get(line.id);
    if (!call) return;
    const { id } = call;
    if (line.kind === 'deliver') {
      life.requests.set(line.goroutine, id);
      this.#write({ kind: 'deliver', id });
    } else if (line.kind === 'reply') {
      life.requests.delete(line.goroutine);
      call.answered = true;
      const body = publicFields(line.body, life.entryIds);
      this.#write({ kind: 'reply', id, body, ...(line.source && { source: line.source }) });
    } else if (line.ok && call.answered) {
      life.replies.set(line.goroutine, id);
      this.#write({ kind: 'return', id });
    } else {
      life.replies.delete(line.goroutine);
      this.#write({ kind: 'drop', id });
    }
  }

  /** The lab fixes the names in an ApplyMsg. Its earliest form has only Index, Command and UseSnapshot. What any other form means is unknown. */
  #apply(node: number, message: OwnFields): void {
    const index = message.CommandIndex ?? message.Index;
    if (message.SnapshotValid && typeof message.SnapshotIndex === 'number')
      this.#write({ kind: 'apply', node, index: message.SnapshotIndex, snapshot: true });
    else if ((message.CommandValid ?? message.UseSnapshot === false) && typeof index === 'number')
      this.#write({ kind: 'apply', node, index, command: message.Command });
  }
}
