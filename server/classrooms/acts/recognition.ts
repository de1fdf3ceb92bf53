import type { Returning } from '#shared/wire/student.ts';
import type { Lookalike } from '../state/namesakes.ts';

/** An earlier student whom an arriving one resembles. */
export type Candidate = Lookalike & {
  readonly isOffline: boolean;
  readonly hasSeat: boolean;
  readonly hasOpenVote: boolean;
};

/** Why a join is taken for an earlier student's. A `guess` passes the seat on, but does not make them one student. */
export type Evidence = 'answer' | 'id-and-name' | 'guess';

export type Recognition =
  | { readonly kind: 'new' }
  | { readonly kind: 'unsure'; readonly candidates: readonly Candidate[] }
  | { readonly kind: 'known'; readonly earlier: Candidate; readonly evidence: Evidence };

const NEW: Recognition = { kind: 'new' };

/** Decides who a browser without a token is. `lookalikes`: the likeliest first. docs/reference/wire.md states these rules. */
export function recognise(lookalikes: readonly Candidate[], returning: Returning | undefined): Recognition {
  const isIdSeated = lookalikes.some((one) => one.hasSeat && hasSameId(one));
  const candidates = isIdSeated ? lookalikes.filter(hasSameId) : lookalikes;
  if (returning === undefined) return recogniseUnasked(candidates);
  if (returning === false) return NEW;
  const earlier = likeliest(returning === true ? candidates : candidates.filter(hasSameIdAndName));
  if (earlier !== undefined) return { kind: 'known', earlier, evidence: 'answer' };
  const offline = candidates.filter(({ isOffline }) => isOffline);
  return offline.length === 0 ? NEW : { kind: 'unsure', candidates: offline };
}

/** Whether the seat may pass on although nobody was asked. A name alone must not cost anybody a vote. */
export function maySucceed(earlier: Candidate): boolean {
  return hasSameId(earlier) || (earlier.likeness === 'exact-name' && !earlier.hasOpenVote);
}

function recogniseUnasked(candidates: readonly Candidate[]): Recognition {
  const seated = candidates.filter((one) => one.hasSeat && maySucceed(one));
  const earlier = likeliest(seated) ?? candidates.find(hasSameIdAndName);
  if (earlier === undefined) return NEW;
  return { kind: 'known', earlier, evidence: hasSameIdAndName(earlier) ? 'id-and-name' : 'guess' };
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
