import { test } from 'vitest';
import { writeFileSync } from 'node:fs';
import { canvasClass, readsClass, regionsClass, shopClass } from './played-classes.ts';
const all = { split: () => canvasClass('last-write-wins', 30), etcd: () => canvasClass('etcd', 30, 1), regions: regionsClass, reads: readsClass, shop: shopClass, bigsplit: () => canvasClass('last-write-wins', 1000, 1), bigetcd: () => canvasClass('etcd', 1000, 1) };
for (const [name, play] of Object.entries(all)) test(name, async () => writeFileSync(`/tmp/whatif-data/${name}.json`, JSON.stringify((await play()).at(-1).source)), 230000);
