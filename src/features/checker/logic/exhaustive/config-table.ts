import { scramble } from '../../../../engine/random.ts';
import { Ints } from './tables.ts';

/** Assigns consecutive ids to configs, which are rows of integers of one width. */
export class ConfigTable {
  count = 0;
  /** The rows, one after another. */
  readonly rows = new Ints();
  readonly width: number;
  /** An open-addressing index of the rows; -1 marks an empty place. */
  private index = new Int32Array(4096).fill(-1);

  constructor(width: number) {
    this.width = width;
  }

  /** The id of a row. A new row is copied, and gets the id `count`. */
  intern(row: Int32Array): number {
    const { width, index } = this;
    const { data } = this.rows;
    const mask = index.length - 1;
    let at = this.hashOf(row, 0) & mask;
    for (;;) {
      const there = index[at]!;
      if (there === -1) break;
      const base = there * width;
      let i = 0;
      while (i < width && data[base + i] === row[i]) i++;
      if (i === width) return there;
      at = (at + 1) & mask;
    }
    const id = this.count++;
    index[at] = id;
    for (let i = 0; i < width; i++) this.rows.push(row[i]!);
    if (this.count * 2 > index.length) this.grow();
    return id;
  }

  /** Hashes the row at offset `from`. */
  private hashOf(data: Int32Array, from: number): number {
    let h = 0x811c9dc5;
    for (let i = from; i < from + this.width; i++) h = Math.imul(h ^ data[i]!, 0x01000193) ^ (h >>> 13);
    return scramble(h);
  }

  private grow(): void {
    const index = new Int32Array(this.index.length * 2).fill(-1);
    const mask = index.length - 1;
    for (let id = 0; id < this.count; id++) {
      let at = this.hashOf(this.rows.data, id * this.width) & mask;
      while (index[at] !== -1) at = (at + 1) & mask;
      index[at] = id;
    }
    this.index = index;
  }

  get bytes(): number {
    return this.rows.bytes + this.index.byteLength;
  }
}
