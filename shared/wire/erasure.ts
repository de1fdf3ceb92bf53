/** A deletion's reply has this header if the deleted data is still in a file that the server cannot clear. */
export const REMAINS_HEADER = 'Quorum-Call-Remains';
