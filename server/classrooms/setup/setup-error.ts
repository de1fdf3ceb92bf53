/** A cluster cannot be opened as it was asked for; the message names the field. */
export class SetupError extends Error {
  override readonly name = 'SetupError';
}
