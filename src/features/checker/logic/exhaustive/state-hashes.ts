/**
 * The 64-bit hash of a global state is the sum of its parts' hashes. Each part is hashed once under every symmetric
 * renaming, so a state's hash takes only additions.
 */
import { scramble } from '../../../../engine/random.ts';
import { fingerprintUnder, type Renaming } from './symmetry.ts';
import { Ints } from './tables.ts';

/** Appends two nearly independent 32-bit hashes derived from a fingerprint. */
function pushHalves(into: Ints, print: number): void {
  const low = print | 0;
  const high = (print / 2 ** 32) | 0;
  into.push(scramble(low ^ Math.imul(high, 0x9e3779b1)) | 0);
  into.push(scramble(Math.imul(low, 0x85ebca77) ^ scramble(high + 0x165667b1)) | 0);
}

export class StateHashes {
  /** By id, then by renaming, the two halves of a hash. */
  private readonly halves = {
    node: new Ints(),
    message: new Ints(),
    history: new Ints(),
    environment: new Ints(),
  };
  private readonly configHalves = new Ints();
  private readonly renamings: readonly Renaming[];

  constructor(renamings: readonly Renaming[]) {
    this.renamings = renamings;
  }

  /** Hashes the next part of a kind. `print` is its fingerprint without any renaming. */
  addPart(kind: keyof StateHashes['halves'], value: unknown, print: number): void {
    const into = this.halves[kind];
    if (this.renamings.length === 1) pushHalves(into, print);
    else for (const renaming of this.renamings) pushHalves(into, fingerprintUnder(renaming, value));
  }

  /** Hashes the next config, given as its node ids, history id and environment id. */
  addConfig(row: Int32Array): void {
    const { node, history, environment } = this.halves;
    const size = row.length - 2;
    const width = this.renamings.length * 2;
    for (let half = 0; half < width; half++) {
      let sum = history.data[row[size]! * width + half]! + environment.data[row[size + 1]! * width + half]!;
      for (let i = 0; i < size; i++) sum += node.data[row[i]! * width + half]!;
      this.configHalves.push(sum | 0);
    }
  }

  /** Writes a state's 64-bit hash to `out`, taking the minimum over all renamings. */
  hashInto(out: Int32Array, config: number, messages: Int32Array, length: number, budgetsUsed: number): void {
    const renamings = this.renamings.length;
    const { data } = this.halves.message;
    const own = this.configHalves.data;
    let bestLow = 0;
    let bestHigh = 0;
    for (let renaming = 0; renaming < renamings; renaming++) {
      const at = (config * renamings + renaming) * 2;
      let low = own[at]!;
      let high = own[at + 1]!;
      for (let i = 0; i < length; i++) {
        const m = (messages[i]! * renamings + renaming) * 2;
        low = (low + data[m]!) | 0;
        high = (high + data[m + 1]!) | 0;
      }
      if (renaming === 0 || high < bestHigh || (high === bestHigh && low < bestLow)) {
        bestLow = low;
        bestHigh = high;
      }
    }
    // The remaining budget is part of the state.
    out[0] = scramble(bestLow ^ Math.imul(budgetsUsed + 1, 0x9e3779b1));
    out[1] = scramble(bestHigh + Math.imul(budgetsUsed + 1, 0x85ebca6b));
  }

  get bytes(): number {
    return Object.values(this.halves).reduce((sum, { bytes }) => sum + bytes, this.configHalves.bytes);
  }
}
