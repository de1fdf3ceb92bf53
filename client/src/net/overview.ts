import { ClassOverview } from '#shared/wire/class-overview.ts';
import { readReply } from './reply.ts';
import { fetchWith } from './sign-in.ts';

/** Throws HttpError. */
export function fetchOverview(code: string, secret: string): Promise<ClassOverview> {
  return readReply(fetchWith(secret, `/api/classrooms/${encodeURIComponent(code)}/overview`), ClassOverview);
}
