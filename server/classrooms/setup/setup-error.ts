/** The requested cluster setup is invalid. The message names the field. */
export class SetupError extends Error {
  override readonly name = 'SetupError';
}
