import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { ApiError, type RouteRequest } from './route.ts';

/** The request's JSON body, if it fits the schema. Throws ApiError. */
export async function readBody<T>(request: RouteRequest, schema: v.GenericSchema<unknown, T>): Promise<T> {
  const parsed = v.safeParse(schema, await request.readJson());
  if (!parsed.success) throw new ApiError(400, 'malformed', formatIssues(parsed.issues));
  return parsed.output;
}
