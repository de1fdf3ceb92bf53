import { unreachable } from '#shared/base/assert.ts';
import { roleIn } from '#server/access/class-access.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { ApiContext, ApiRoute } from './context.ts';
import { noPassword, onlyForJoining, tooManyPasswords } from './errors.ts';
import { classByCode, classById, wrongProof } from './find-class.ts';
import { ApiError, type RouteRequest } from './route.ts';

/** Enforces a route's `access`. Throws ApiError. */
export async function authorize(context: ApiContext, route: ApiRoute, request: RouteRequest): Promise<void> {
  const { signIn, operator, registry } = context;
  const { credential } = request;
  const requireSignIn = async (message: string): Promise<void> => {
    const isClassProof = () =>
      registry.classrooms.some(({ stored }) => roleIn(stored, request.bearer) !== null);
    const verdict =
      credential === null ? 'wrong' : await signIn.checkBearer(credential, request.address, isClassProof);
    if (verdict === 'too-fast') throw tooManyPasswords();
    if (verdict === 'wrong') throw new ApiError(401, 'sign-in', message);
  };
  const isPublic = request.source === 'tunnel';
  const isOperator = (): boolean => !isPublic && operator.isSession(request.bearer);
  switch (route.access) {
    case 'anyone':
      return;
    case 'signed-in':
    case 'password':
      if (signIn.isRequired) await requireSignIn('Sign in with the teacher password to do this.');
      else if (route.access === 'password') throw noPassword();
      else if (isPublic) throw onlyForJoining();
      return;
    case 'operator':
      if (request.source === 'in-process' || isOperator()) return;
      if (signIn.isRequired) return requireSignIn('Sign in with the teacher password to do this.');
      throw new ApiError(
        403,
        'not-allowed',
        "Only the operator may list all classes. Open the address that the server's terminal shows, or set INSTRUCTOR_PASSWORD and sign in.",
      );
    case 'terminal':
      if (isOperator()) return;
      throw new ApiError(
        403,
        'not-allowed',
        "Only the operator may do this. Open the address that the server's terminal shows.",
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
    case 'student':
    case 'instructor': {
      const role = roleIn(await classOf(context, route, request), request.bearer);
      if (role === route.access) return;
      const message =
        route.access === 'student'
          ? "This needs a student's seat token."
          : "This needs the secret from the class's private link.";
      // A valid token is no guess, even where it opens nothing.
      const isValid = role !== null || (await signIn.isValidToken(credential ?? ''));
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
