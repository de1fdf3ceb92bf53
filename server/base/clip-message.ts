/** Longer than any message of this server's own, such as one that lists every lesson. */
const MESSAGE_MAX = 2000;
const KEPT_AT_EACH_END = 150;

/** An error may quote its input, which can be of any length. Its start names the field, and its end the problem. */
export function clipMessage(message: string): string {
  if (message.length <= MESSAGE_MAX) return message;
  return `${message.slice(0, KEPT_AT_EACH_END)}…${message.slice(-KEPT_AT_EACH_END)}`;
}
