import '../../client/src/ui/array-copies.ts';
import type { WorkerRequest } from '../../shared/wire/solo.ts';
import { realClock } from '../clock.ts';
import type { Log } from '../log.ts';
import type { Port } from './port.ts';
import { SoloHost } from './solo-host.ts';

/* The second entry point of the service: a Web Worker, started by solo.html. */

type Received = { readonly data: WorkerRequest; readonly ports: readonly Port[] };

const ignore = (): void => undefined;
const log: Log = {
  debug: ignore,
  info: ignore,
  warn: console.warn,
  error: console.error,
  fatal: console.error,
};
let host: SoloHost | null = null;

(globalThis as { onmessage?: (event: Received) => void }).onmessage = ({ data, ports: [port] }) => {
  if (port === undefined) return;
  if (data.kind === 'start') host = new SoloHost(data, port, realClock, log);
  else void host?.receive(data, port);
};
