import * as v from 'valibot';
import { isoTime } from '#server/base/clock.ts';
import type { ApiRoute } from '../context.ts';
import { noPassword, onlyForJoining, tooManyPasswords } from '../errors.ts';
import { readBody } from '../read-body.ts';
import { ApiError, ok } from '../route.ts';

const Form = v.strictObject({ password: v.string('must be text') });
const OperatorForm = v.strictObject({ token: v.string('must be text') });

export const SIGN_IN_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/sign-in',
    access: 'anyone',
    doc: {
      request: 'Says whether this server has a teacher password.',
      response: 'Returns `{required}`.',
    },
    handle: ({ signIn }) => ok({ required: signIn.isRequired }),
  },
  {
    method: 'POST',
    path: '/api/sign-in',
    access: 'anyone',
    doc: {
      request: 'Exchanges the teacher password for a sign-in token. Send `{password}`.',
      response:
        'Returns `{token, expires}`. The token is valid for 12 hours on every server with the same password.',
      errors:
        '401 `sign-in` (a wrong password), 403 `not-allowed` (the server has no password), 429 `too-fast`',
    },
    async handle({ signIn }, request) {
      const { password } = await readBody(request, Form);
      if (!signIn.isRequired) throw noPassword();
      const verdict = signIn.checkPassword(password, request.address, 'form');
      if (verdict === 'too-fast') throw tooManyPasswords();
      if (verdict === 'wrong') throw new ApiError(401, 'sign-in', 'That is not the teacher password.');
      const { token, expires } = signIn.issueToken();
      return ok({ token, expires: isoTime(expires) });
    },
  },
  {
    method: 'DELETE',
    path: '/api/sign-in',
    access: 'anyone',
    doc: {
      request:
        'Signs out: revokes the sign-in token that is sent as the proof, on this server and on all that share its Redis.',
      response: 'Returns 204, also if the token was not valid.',
    },
    async handle({ signIn, operator }, { bearer, credential }) {
      operator.signOut(bearer);
      await signIn.signOut(credential ?? '');
      return { status: 204 };
    },
  },
  /** Exchanges the token from the server's terminal for the operator's session. */
  {
    method: 'POST',
    path: '/api/operator',
    access: 'anyone',
    async handle({ operator }, request) {
      if (request.source === 'tunnel') throw onlyForJoining();
      const { token } = await readBody(request, OperatorForm);
      // The operator may well open the address again in the same browser.
      const session = operator.isSession(request.bearer) ? request.bearer : operator.redeem(token);
      if (session !== null) return ok({ session });
      throw new ApiError(
        403,
        'not-allowed',
        'This address has been used, or is from an earlier start. Restart the server, and open the address that its terminal shows.',
      );
    },
  },
];
