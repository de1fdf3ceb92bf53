import { expect, test } from 'vitest';
import { readText } from '#server/stores/read-text.ts';

const storeWith = (size) => ({ read: () => Promise.resolve({ size, bytes: [Buffer.from('line\n')] }) });

test('a recording that does not fit into the heap is refused', async () => {
  await expect(readText(storeWith(20_000_000), 'large')).resolves.toBe('line\n');
  await expect(readText(storeWith(1e12), 'huge')).rejects.toThrow(
    'too little memory to replay the recording huge',
  );
});
