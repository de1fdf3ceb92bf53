import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Heap } from './platform.ts';

/** V8's limit includes the space for new objects, but the process ends as soon as the old ones fill the rest. */
const YOUNG_GENERATION_BYTES = 96 * 1024 * 1024;

export function nodeHeap(): Heap {
  const { heap_size_limit: total } = getHeapStatistics();
  let collect: (() => void) | undefined;
  return {
    limit: Math.max(total - YOUNG_GENERATION_BYTES, total / 2),
    used: () => getHeapStatistics().used_heap_size,
    collect() {
      // The flag gives `gc` only to contexts that are created afterwards.
      setFlagsFromString('--expose-gc');
      collect ??= runInNewContext('gc') as () => void;
      collect();
    },
  };
}
