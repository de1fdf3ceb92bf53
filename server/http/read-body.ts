import * as v from 'valibot';
import { complaint } from '../../shared/base/complaint.ts';
import { ApiError, type RouteRequest } from './route.ts';

/** The request's JSON body, if it fits the schema. Throws ApiError. */
export async function readBody<T>(request: RouteRequest, schema: v.GenericSchema<unknown, T>): Promise<T> {
  const parsed = v.safeParse(schema, await request.readJson());
  if (!parsed.success) throw new ApiError(400, 'malformed', complaint(parsed.issues));
  return parsed.output;
}
