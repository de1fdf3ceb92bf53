/*
 * An assignment ID tells apart the times that a teacher has set the same homework. It is the day and four random
 * characters, such as `2027-01-05-k3x9`, so that a teacher can recognise it in a table or a file name.
 */

const ASSIGNMENT_ID = /^\d{4}-\d\d-\d\d-[a-z\d]{4}/;
const ALPHABET = 'abcdefghijkmnpqrstuvwxyz23456789';

/** `isoTime`: begins with the day. `random`: four random bytes. */
export function assignmentIdOf(isoTime: string, random: Uint8Array): string {
  const characters = [...random].map((byte) => ALPHABET[byte % ALPHABET.length]);
  return `${isoTime.slice(0, 10)}-${characters.join('')}`;
}

/** The assignment ID at the start of a text. Undefined for anything else, such as a course site's own parameter. */
export function assignmentIdIn(text: string): string | undefined {
  return ASSIGNMENT_ID.exec(text)?.[0];
}
