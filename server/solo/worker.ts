import '#shared/base/array-copies.ts';
import type { WorkerRequest } from '#shared/wire/solo.ts';
import { realClock } from '../base/clock.ts';
import { runJob } from '../jobs/run-job.ts';
import type { JobRequest, ThreadEvent } from '../jobs/thread.ts';
import type { Log } from '../monitoring/log.ts';
import { JOB_WORKER, startNestedThread } from './job-thread.ts';
import type { Port } from './port.ts';
import { SoloHost } from './solo-host.ts';

/* The second entry point of the service: a Web Worker, started by solo.html. It starts itself again to run jobs. */

type Received = { readonly data: WorkerRequest; readonly ports: readonly Port[] };
type Scope = { readonly name: string; onmessage: unknown; postMessage(event: ThreadEvent): void };

const ignore = (): void => undefined;
const log: Log = {
  debug: ignore,
  info: ignore,
  warn: console.warn,
  error: console.error,
  fatal: console.error,
};
const jobMemory = {};
let host: SoloHost | null = null;

const scope = globalThis as unknown as Scope;

function serve({ data, ports: [port] }: Received): void {
  if (port === undefined) return;
  if (data.kind === 'start') host = new SoloHost(data, port, realClock, log, startNestedThread);
  else void host?.receive(data, port);
}

function work({ data }: { readonly data: JobRequest }): void {
  void runJob(data, jobMemory, (event) => scope.postMessage(event));
}

scope.onmessage = scope.name === JOB_WORKER ? work : serve;
