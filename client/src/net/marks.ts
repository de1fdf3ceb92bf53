import { Gradebook, SCOPE_TIMES, type GradebookScope } from '#shared/wire/gradebook.ts';
import { MarksTable, RowDetails, type MarkingPatch } from '#shared/wire/marks.ts';
import { readReply, withJson } from './reply.ts';
import { fetchWith } from './sign-in.ts';

/** A class, its instructor's secret, and the marks that are wanted. Every request here throws HttpError. */
export type MarksRequest = { readonly code: string; readonly secret: string; readonly scope: GradebookScope };

export function fetchMarks(request: MarksRequest): Promise<MarksTable> {
  return readReply(fetchWith(request.secret, urlOf('marks', request)), MarksTable);
}

export function fetchRowDetails(request: MarksRequest, person: string): Promise<RowDetails> {
  return readReply(fetchWith(request.secret, urlOf('marks', request, { person })), RowDetails);
}

/** Returns the corrected table. */
export function correctMarks(request: MarksRequest, patch: MarkingPatch): Promise<MarksTable> {
  return readReply(fetchWith(request.secret, urlOf('marks', request), withJson('PATCH', patch)), MarksTable);
}

export function fetchGradebook(request: MarksRequest): Promise<Gradebook> {
  return readReply(fetchWith(request.secret, urlOf('gradebook', request)), Gradebook);
}

function urlOf(
  route: string,
  { code, scope }: MarksRequest,
  parameters: Record<string, string> = {},
): string {
  const query = new URLSearchParams(parameters);
  for (const part of scope.parts ?? []) query.append('part', part);
  for (const limit of SCOPE_TIMES)
    if (scope[limit] !== undefined) query.set(limit, new Date(scope[limit]).toISOString());
  const search = query.toString() === '' ? '' : `?${query.toString()}`;
  return `/api/classrooms/${encodeURIComponent(code)}/${route}${search}`;
}
