import * as v from 'valibot';
import { classroomOf, isSample } from '#shared/classroom/recording-id.ts';
import { sampleFileOf } from '#shared/site/sample-files.ts';
import { Membership, PROOFS_MAX } from '#shared/wire/class-list.ts';
import { Token } from '#shared/wire/event.ts';
import { fetchJson } from './http.ts';
import { knownSecrets } from './instructor-key.ts';
import { withJson } from './reply.ts';
import { storedSeats } from './seat-tokens.ts';
import { askToSignIn, fetchWith, needsSignIn, signInToken } from './sign-in.ts';
import { fetchStaticFile } from './static-file.ts';

const Reply = v.object({ membership: v.nullable(Membership) });

/**
 * Finds this browser's role in the class with this class or recording ID. Secrets and seat tokens are stored by room
 * code, so the server has to pick the one that matches. Throws HttpError.
 */
export async function findMembership(id: string): Promise<Membership | null> {
  if (isSample(id)) return null;
  const path = `/api/classes/${encodeURIComponent(classroomOf(id))}/membership`;
  const credentials = [...knownSecrets(), ...storedSeats().map(({ token }) => token)].filter((credential) =>
    v.is(Token, credential),
  );
  for (let offset = 0; offset < credentials.length; offset += PROOFS_MAX) {
    const { membership } = await fetchJson(
      path,
      Reply,
      withJson('POST', { proofs: credentials.slice(offset, offset + PROOFS_MAX) }),
    );
    if (membership !== null) return membership;
  }
  return null;
}

/**
 * Fetches a resource of a class with `credential`, or else with whatever this browser has. `mayPrompt`: whether to show
 * the sign-in form if it has none. The sample class's come from static files. Rejects if the server cannot be reached.
 */
export async function fetchClassResource(
  id: string,
  path: string,
  mayPrompt: boolean,
  credential?: string,
): Promise<Response> {
  if (isSample(id)) return fetchStaticFile(sampleFileOf(path));
  if (credential !== undefined) return fetchWith(credential, path);
  const response = await fetchWith(signInToken(), path);
  // A shared address without a password answers 403, because nobody can sign in there.
  if (!needsSignIn(response) && response.status !== 403) return response;
  const membership = await findMembership(id);
  if (membership !== null) return fetchWith(membership.proof, path);
  return mayPrompt && needsSignIn(response) && (await askToSignIn())
    ? fetchWith(signInToken(), path)
    : response;
}
