/** Starts the fragment of the address in the server's terminal. The operator's token follows. */
export const OPERATOR_FRAGMENT = '#operator=';
