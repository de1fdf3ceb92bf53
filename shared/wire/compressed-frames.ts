/**
 * Frames repeat the same field names and key prefixes, so they are compressed with LZ77. WebSocket's own compression
 * would cost the server a zlib stream for each phone, and does not cover long polling.
 *
 * A compressed frame is its JSON in ASCII, in which one character from `COPY_BASE` upwards replaces each repetition.
 */
export const COPY_BASE = 0x800;
/** How far back a repetition may start, and its shortest and longest length. */
export const WINDOW = 1024;
export const COPY_MIN = 4;
export const COPY_MAX = 55;
/** This much of a frame's beginning precedes the connection's next frame, which may copy from it. */
export const DICTIONARY_LENGTH = 512;

/** Returns a function that restores the JSON of a connection's frames. Pass it each of them, in order. */
export function frameDecompressor(): (compressed: string) => string {
  let dictionary = '';
  return (compressed) => {
    const chars = dictionary.split('');
    for (const char of compressed) {
      const code = char.charCodeAt(0) - COPY_BASE;
      if (code < 0) {
        chars.push(char);
        continue;
      }
      const distance = (code % WINDOW) + 1;
      for (let left = Math.floor(code / WINDOW) + COPY_MIN; left > 0; left--)
        chars.push(chars[chars.length - distance] ?? '');
    }
    const json = chars.slice(dictionary.length).join('');
    dictionary = json.slice(0, DICTIONARY_LENGTH);
    return json;
  };
}
