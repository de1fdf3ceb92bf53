import { BroadcastChannel } from 'node:worker_threads';
import { afterAll } from 'vitest';

const channels: BroadcastChannel[] = [];

// happy-dom has no BroadcastChannel. Node's channels span the process, so they are closed after each file.
globalThis.BroadcastChannel = class extends BroadcastChannel {
  constructor(name: string) {
    super(name);
    channels.push(this);
  }
};

afterAll(() => channels.forEach((channel) => channel.close()));
