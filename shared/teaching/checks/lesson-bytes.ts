/** The largest lesson file. It is apart from the other limits so that a page can know it without loading the engine. */
export const LESSON_BYTES_MAX = 262_144;
