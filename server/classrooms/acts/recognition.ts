import type { Returning } from '#shared/wire/student.ts';
import type { Lookalike } from '../state/namesakes.ts';

/** An earlier student whom an arriving one resembles. */
export type Candidate = Lookalike & { readonly isOffline: boolean; readonly hasSeat: boolean };

export type Recognition =
  | { readonly kind: 'new' }
  | { readonly kind: 'unsure'; readonly candidates: readonly Candidate[] }
  | { readonly kind: 'known'; readonly earlier: Candidate };

const NEW: Recognition = { kind: 'new' };

/** Decides who a browser without a token is. `lookalikes`: the likeliest first. docs/reference/wire.md states these rules. */
export function recognise(lookalikes: readonly Candidate[], returning: Returning): Recognition {
  const isIdSeated = lookalikes.some((one) => one.hasSeat && hasSameId(one));
  const candidates = isIdSeated ? lookalikes.filter(hasSameId) : lookalikes;
  if (returning === false) return NEW;
  const earlier = likeliest(returning === true ? candidates : candidates.filter(hasSameIdAndName));
  if (earlier !== undefined) return { kind: 'known', earlier };
  const offline = candidates.filter(({ isOffline }) => isOffline);
  return offline.length === 0 ? NEW : { kind: 'unsure', candidates: offline };
}

function likeliest(candidates: readonly Candidate[]): Candidate | undefined {
  return candidates.find(({ isOffline }) => isOffline) ?? candidates[0];
}

function hasSameId({ likeness }: Candidate): boolean {
  return likeness === 'id' || likeness === 'id-and-name';
}

function hasSameIdAndName({ likeness }: Candidate): boolean {
  return likeness === 'id-and-name';
}
