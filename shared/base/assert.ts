/** An internal invariant was violated. It stops the affected classroom, never the process. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Checks an invariant. Stays on in production, so that a corrupt simulation cannot teach something false. */
export function assert(condition: boolean, claim: string): asserts condition {
  if (!condition) throw new InvariantError(`invariant broken: ${claim}`);
}

/** Exhaustiveness check for a `switch` over a discriminated union: a missing case fails to compile. */
export function unreachable(value: never): never {
  throw new InvariantError(`a case is missing for ${JSON.stringify(value)}`);
}

/** Throws for a code path that an invariant rules out. */
export function failInvariant(claim: string): never {
  throw new InvariantError(`invariant broken: ${claim}`);
}
