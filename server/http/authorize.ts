import { unreachable } from '#shared/base/assert.ts';
import { roleIn } from '#server/access/class-access.ts';
import { expectsProxy } from '#server/access/request-source.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { ApiContext, ApiRoute } from './context.ts';
import { noPassword, tooManyPasswords } from './errors.ts';
import { classByCode, classById, wrongProof } from './find-class.ts';
import { ApiError, type RouteRequest } from './route.ts';

/** Enforces a route's `access`. `credential`: the bearer token as it was sent. Throws ApiError. */
export async function authorize(
  context: ApiContext,
  route: ApiRoute,
  request: RouteRequest,
  credential: string | null,
): Promise<void> {
  const { signIn, registry } = context;
  const requireSignIn = (message: string): void => {
    const isClassProof = () =>
      registry.classrooms.some(({ stored }) => roleIn(stored, request.bearer) !== null);
    const verdict =
      credential === null ? 'wrong' : signIn.checkBearer(credential, request.address, isClassProof);
    if (verdict === 'too-fast') throw tooManyPasswords();
    if (verdict === 'wrong') throw new ApiError(401, 'sign-in', message);
  };
  const isPublic = request.source === 'tunnel';
  switch (route.access) {
    case 'anyone':
      return;
    case 'signed-in':
    case 'password':
      if (signIn.isRequired) requireSignIn('Sign in with the teacher password to do this.');
      else if (route.access === 'password') throw noPassword();
      else if (isPublic)
        throw new ApiError(
          403,
          'not-allowed',
          'This shared address is only for joining a class. Do this on the computer that runs Quorum Call.',
        );
      return;
    case 'operator':
      if (signIn.isRequired) return requireSignIn('Sign in with the teacher password to do this.');
      if (request.source === 'local' && !expectsProxy(context.config)) return;
      throw new ApiError(
        403,
        'not-allowed',
        "Only the server's own computer may list all classes, at localhost and on a server without a proxy. To list them from here, set INSTRUCTOR_PASSWORD and sign in.",
      );
    case 'member':
      if (!signIn.isRequired && !isPublic) return;
      if (roleIn(await classById(registry, request.param), request.bearer) !== null) return;
      if (!signIn.isRequired)
        throw new ApiError(
          403,
          'not-allowed',
          "This is only for the class's own students and teacher. Open it in the browser with which you joined.",
        );
      return requireSignIn(
        "This is only for the class's own students and for instructors who have signed in.",
      );
    case 'local-instructor':
      // Anyone on the network may be able to open a class, and so become an instructor.
      if (request.source !== 'local')
        throw new ApiError(403, 'not-allowed', "This works only on the server's own computer, at localhost.");
      return authorize(context, { ...route, access: 'instructor' }, request, credential);
    case 'student':
    case 'instructor': {
      const role = roleIn(await classOf(context, route, request), request.bearer);
      if (role === route.access) return;
      const message =
        route.access === 'student'
          ? "This needs a student's seat token."
          : "This needs the secret from the class's private link.";
      // A valid token is no guess, even where it opens nothing.
      const isValid = role !== null || signIn.isValidToken(credential ?? '');
      throw isValid ? new ApiError(403, 'not-allowed', message) : await wrongProof(context, request, message);
    }
    case 'story-link': {
      const stored = await classById(registry, request.param);
      if ((stored?.roster.storyKeys.find(request.bearer ?? '') ?? null) !== null) return;
      throw await wrongProof(
        context,
        request,
        'This link is incomplete or was revoked, or its student or class was deleted.',
      );
    }
    default:
      return unreachable(route.access);
  }
}

/** Reading from an unknown code is 404. Changing an unknown class is refused like a wrong secret. */
async function classOf(
  context: ApiContext,
  { method, path }: ApiRoute,
  request: RouteRequest,
): Promise<StoredClassroom | null> {
  if (!path.includes(':code')) return classById(context.registry, request.param);
  try {
    return await classByCode(context, request);
  } catch (error) {
    if (method !== 'GET' && error instanceof ApiError && error.status === 404) return null;
    throw error;
  }
}
