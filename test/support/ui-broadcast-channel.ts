import { BroadcastChannel } from 'node:worker_threads';
import { afterAll } from 'vitest';

const channels: BroadcastChannel[] = [];

// happy-dom has none. Node's reach across the whole process, so they are closed before the worker's next file.
globalThis.BroadcastChannel = class extends BroadcastChannel {
  constructor(name: string) {
    super(name);
    channels.push(this);
  }
};

afterAll(() => channels.forEach((channel) => channel.close()));
