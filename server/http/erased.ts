import { REMAINS_HEADER } from '#shared/wire/erasure.ts';
import type { ApiDeps } from './context.ts';
import type { ApiResponse } from './route.ts';

/** Finishes a request that has deleted something: clears it from the store's own files, and says if that failed. */
export async function erased({ registry }: Pick<ApiDeps, 'registry'>): Promise<ApiResponse> {
  const remains = (await registry.store.purgeErased?.()) === false;
  return { status: 204, headers: remains ? { [REMAINS_HEADER]: 'append-only-file' } : {} };
}
