/** Inflates a gzipped recording piece by piece. A changed digit could pass for a bug, so the checksum is verified. */
import { Gunzip, ZipPassThrough } from 'fflate';

/** Bytes to inflate at a time. They can grow a thousandfold, so a limit is noticed within 16 MB. */
const PIECE = 16_384;

/** The CRC-32 and the length of the content (RFC 1952). */
const TRAILER = 8;

export class GzipReader {
  private readonly gunzip: Gunzip;
  /** fflate offers its CRC-32 only as a part of its writer. */
  private readonly content = Object.assign(new ZipPassThrough(''), { ondata: () => undefined });
  private trailer = new Uint8Array(TRAILER);

  constructor(onData: (bytes: Uint8Array) => void) {
    this.gunzip = new Gunzip((bytes) => {
      this.content.push(bytes);
      onData(bytes);
    });
  }

  /** Throws if the data is invalid. */
  push(chunk: Uint8Array): void {
    for (let at = 0; at < chunk.length; at += PIECE) this.gunzip.push(chunk.subarray(at, at + PIECE));
    this.trailer = Uint8Array.of(...this.trailer, ...chunk.subarray(-TRAILER)).slice(-TRAILER);
  }

  /** Throws if the data is cut off. Returns false for a wrong checksum. That of joined files covers only the last. */
  end(): boolean {
    this.gunzip.push(new Uint8Array(), true);
    this.content.push(new Uint8Array(), true);
    const trailer = new DataView(this.trailer.buffer);
    return (
      trailer.getUint32(4, true) !== this.content.size ||
      trailer.getUint32(0, true) === this.content.crc >>> 0
    );
  }
}
