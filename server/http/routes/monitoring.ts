import type { ApiContext, ApiRoute, Monitor } from '../context.ts';
import { noSuchRoute } from '../errors.ts';

/** A storage error can name a class's file. Its ID would let any caller read the class, so only the log has it. */
const CLASS_ID = /\d{4}-\d\d-\d\d-[a-z2-9]{8}/g;

export const MONITORING_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/healthz',
    access: 'anyone',
    doc: {
      request: 'Says whether recordings can be written.',
      response:
        'Returns `{"ok": true}`, or 503 with `{"ok": false, reason}`. The reason names no class. With Redis, it also has the `server` name and the number of `classes` that it hosts.',
    },
    handle(context) {
      const health = monitorOf(context).health();
      const json = { ...health, reason: health.reason?.replace(CLASS_ID, 'ID') };
      return { status: health.ok ? 200 : 503, json };
    },
  },
  {
    method: 'GET',
    path: '/readyz',
    access: 'anyone',
    doc: {
      request: 'Tells a load balancer whether to send people to this server.',
      response:
        'Returns `{"ready": true, "reason": null}`, or 503 with `{"ready": false, reason}` while storage is failing or the server is stopping. With Redis, it also has `server`.',
    },
    handle(context) {
      const json = monitorOf(context).readiness();
      return { status: json.ready ? 200 : 503, json };
    },
  },
  {
    method: 'GET',
    path: '/metrics',
    access: 'signed-in',
    doc: { request: "Reports this server's metrics.", response: 'Returns the Prometheus text format.' },
    async handle(context) {
      const text = await monitorOf(context).metrics();
      return { status: 200, headers: { 'Content-Type': 'text/plain; version=0.0.4' }, text };
    },
  },
];

function monitorOf({ monitor }: ApiContext): Monitor {
  if (monitor === null) throw noSuchRoute();
  return monitor;
}
