/**
 * A set of node indexes, as a bitset with six bits per character. It is compact because every node keeps one about
 * all others, and states are sent to browsers. The empty string is the empty set.
 */
export type NodeBitset = string;

export function hasBit(bitset: NodeBitset, index: number): boolean {
  return (bitsAt(bitset, charIndexOf(index)) & bitOf(index)) !== 0;
}

/** The set with `index` added. */
export function withBit(bitset: NodeBitset, index: number): NodeBitset {
  if (hasBit(bitset, index)) return bitset;
  const position = charIndexOf(index);
  const padded = bitset.padEnd(position + 1, LETTERS.charAt(0));
  const letter = LETTERS.charAt(bitsAt(padded, position) | bitOf(index));
  return padded.slice(0, position) + letter + padded.slice(position + 1);
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+-';
const BITS = 6;

function bitsAt(bitset: NodeBitset, position: number): number {
  return Math.max(0, LETTERS.indexOf(bitset.charAt(position) || LETTERS.charAt(0)));
}

function charIndexOf(index: number): number {
  return Math.floor(index / BITS);
}

function bitOf(index: number): number {
  return 1 << (index % BITS);
}
