/** A cluster cannot be opened as it was asked for; the message names the field. */
export class OpeningError extends Error {
  override readonly name = 'OpeningError';
}
