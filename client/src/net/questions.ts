import * as v from 'valibot';
import { PastQuestions, type PastQuestion } from '#shared/wire/past-question.ts';
import { fetchJson } from './http.ts';

/**
 * Fetches a class's questions and their results. `proof`: a student's token or the instructor's secret, or null for
 * public data only. `names`: include who answered what (instructor only). Throws HttpError.
 */
export async function fetchQuestions(
  code: string,
  proof: string | null = null,
  names = false,
): Promise<readonly PastQuestion[]> {
  const address = `/api/classrooms/${encodeURIComponent(code)}/questions${names ? '?names' : ''}`;
  const request = proof === null ? {} : { headers: { Authorization: `Bearer ${proof}` } };
  return (await fetchJson(address, PastQuestions, request)).questions;
}

/** A student's own marks as the server sends them, to tell whether they have changed. Throws HttpError. */
export async function fetchOwnMarks(code: string, token: string): Promise<unknown> {
  const address = `/api/classrooms/${encodeURIComponent(code)}/questions`;
  const request = { headers: { Authorization: `Bearer ${token}` } };
  return (await fetchJson(address, v.object({ marks: v.unknown() }), request)).marks;
}
