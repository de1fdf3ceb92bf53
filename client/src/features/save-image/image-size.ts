export const IMAGE_WIDTH = 1920;
export const IMAGE_HEIGHT = 1080;

/** A strip under the picture has a bar that is as long as a line of text. It is checked, and then cut off. */
export const PROBE_HEIGHT = 4;
export const PAGE_HEIGHT = IMAGE_HEIGHT + PROBE_HEIGHT;
