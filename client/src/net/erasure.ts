import { REMAINS_HEADER } from '#shared/wire/erasure.ts';
import { expectOk } from './reply.ts';
import { fetchWith } from './sign-in.ts';

/** `remainsOnDisk`: no page or route shows the data any more, but Redis still has it in a file. */
export type Erasure = { readonly remainsOnDisk: boolean };

/** Deletes a class, a recording or a student. Throws HttpError. */
export async function erase(secret: string, path: string): Promise<Erasure> {
  const request = fetchWith(secret, path, { method: 'DELETE' });
  await expectOk(request);
  return { remainsOnDisk: (await request).headers.has(REMAINS_HEADER) };
}
