/** Starts the name of each printed exam. Each has an entry of its own, so that two tabs cannot overwrite each other's. */
export const PRINTED_EXAM_PREFIX = 'printed-exam:';
