/** Reads a recording from disk, within the memory that Node has. */
import { createReadStream, type ReadStream } from 'node:fs';
import { pipeline } from 'node:stream';
import { getHeapStatistics } from 'node:v8';
import { createGunzip } from 'node:zlib';
import { RecordingError } from '../logic/format.ts';
import { type OwnRecording, RecordingReader } from '../logic/reading/reader.ts';

/** A piece of a gzipped file can grow a thousandfold. */
const PIECE = 8192;

/** Checking takes some more memory than reading. */
const MOST_HEAP = 0.75;

/** The format's limits fit usual recordings into 1 GB, but Node may have less, and millions of different names take more. */
function refuseIfShortOfMemory(): void {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  if (used > MOST_HEAP * limit)
    throw new RecordingError(
      `The recording needs more than the ${Math.round(limit / 1e6)} MB of memory that Node has. Record fewer tests at a time, or set NODE_OPTIONS=--max-old-space-size=${Math.round((2 * limit) / 1e6)}.`,
    );
}

async function read(chunks: AsyncIterable<Buffer>, piece: number): Promise<OwnRecording> {
  const reader = new RecordingReader();
  for await (const chunk of chunks)
    for (let at = 0; at < chunk.length; at += piece) {
      reader.push(chunk.subarray(at, at + piece));
      refuseIfShortOfMemory();
    }
  return reader.end();
}

/** Settles only once the file is closed, because Windows cannot remove the folder of an open file. */
async function withStream<T>(file: string, consume: (stream: ReadStream) => Promise<T>): Promise<T> {
  const stream = createReadStream(file);
  const closed = new Promise<void>((resolve) => stream.once('close', resolve));
  try {
    return await consume(stream);
  } finally {
    stream.destroy();
    await closed;
  }
}

/** Node inflates much faster. What it refuses is plain text or damaged, and the reader has the words for that. */
export async function readRecordingFile(file: string): Promise<OwnRecording> {
  try {
    return await withStream(file, (stream) =>
      read(
        pipeline(stream, createGunzip({ chunkSize: 1 << 18 }), () => undefined),
        Infinity,
      ),
    );
  } catch (error) {
    if (!(error as NodeJS.ErrnoException).code?.startsWith('Z_')) throw error;
    return withStream(file, (stream) => read(stream, PIECE));
  }
}
