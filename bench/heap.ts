/** Measures a page's JavaScript heap from a snapshot, which tells its data from its compiled code. */
import type { CDPSession } from '@playwright/test';

/** In MB. */
export interface HeapSize {
  readonly data: number;
  /** Bytecode, machine code and the JIT's feedback, which grow for as long as more functions become hot. */
  readonly code: number;
}

interface Snapshot {
  readonly snapshot: {
    readonly meta: {
      readonly node_fields: readonly string[];
      readonly node_types: readonly [readonly string[]];
    };
  };
  /** The fields of all objects, one after another. */
  readonly nodes: readonly number[];
}

export async function heapOf(session: CDPSession): Promise<HeapSize> {
  const chunks: string[] = [];
  const collect = ({ chunk }: { readonly chunk: string }): number => chunks.push(chunk);
  session.on('HeapProfiler.addHeapSnapshotChunk', collect);
  await session.send('HeapProfiler.takeHeapSnapshot');
  session.off('HeapProfiler.addHeapSnapshotChunk', collect);
  const { snapshot, nodes } = JSON.parse(chunks.join('')) as Snapshot;
  const { node_fields: fields, node_types: types } = snapshot.meta;
  const size = { data: 0, code: 0 };
  for (let at = 0; at < nodes.length; at += fields.length) {
    const type = types[0][nodes[at + fields.indexOf('type')]!];
    // Native objects belong to the browser's own heap.
    if (type !== 'native')
      size[type === 'code' ? 'code' : 'data'] += nodes[at + fields.indexOf('self_size')]! / 1e6;
  }
  return size;
}
