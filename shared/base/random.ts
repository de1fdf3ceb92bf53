/**
 * Counter-based randomness: a draw is a hash of a seed and a counter, so a stream's state is one integer, and the
 * streams of different nodes and links are independent. That independence keeps information that a node could not know
 * from leaking into its view.
 */

/** A 32-bit hash in which every input bit affects every output bit (Wellons 2018, "triple32"). */
export function mix(value: number): number {
  let x = value | 0;
  x = Math.imul(x ^ (x >>> 17), 0xed5ad4bb | 0);
  x = Math.imul(x ^ (x >>> 11), 0xac4c1b51 | 0);
  x = Math.imul(x ^ (x >>> 15), 0x31848bab | 0);
  return (x ^ (x >>> 14)) >>> 0;
}

/** The uint32 at position `counter` in the stream for `seed`. */
export function randomAt(seed: number, counter: number): number {
  return mix(Math.imul(counter, 0x9e3779b9 | 0) ^ mix(seed));
}

/** Derives the seed of an independent stream from a parent seed and a name. */
export function streamSeed(seed: number, name: string): number {
  let hash = mix(seed ^ 0x51ed270b);
  for (let i = 0; i < name.length; i++) hash = mix(hash ^ name.charCodeAt(i));
  return hash;
}

/** Maps a uint32 draw to an integer from 0 to `bound - 1`. Modulo bias is negligible for bounds far below 2^32. */
export function randomBelow(random: number, bound: number): number {
  return random % bound;
}
