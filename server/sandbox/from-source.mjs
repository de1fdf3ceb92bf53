// The entry point of a worker thread while the command runs from source. A thread does not inherit the TypeScript loader.

import { register } from 'tsx/esm/api';

register();
await import('./thread-worker.ts');
