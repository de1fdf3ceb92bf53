import * as v from 'valibot';

/** Whether the server is shared over the internet. `message` says why not, and what to do. */
export const TunnelStatus = v.variant('state', [
  v.object({ state: v.literal('off') }),
  /** `isRestart`: the previous address has expired. */
  v.object({ state: v.literal('starting'), isRestart: v.boolean() }),
  v.object({ state: v.literal('on'), url: v.string() }),
  /**
   * `url`: an address that has stopped answering. It is kept, and the state returns to `on` if it answers again.
   * `isBusy`: Cloudflare turns requests away because there are too many.
   */
  v.object({
    state: v.literal('failed'),
    message: v.string(),
    url: v.optional(v.string()),
    isBusy: v.optional(v.literal(true)),
  }),
  v.object({ state: v.literal('unavailable'), message: v.string() }),
]);
export type TunnelStatus = v.InferOutput<typeof TunnelStatus>;

/** The address that students have been given, whether or not it answers. */
export function sharedUrlOf(status: TunnelStatus): string | null {
  return status.state === 'on' || status.state === 'failed' ? (status.url ?? null) : null;
}

export const TunnelReply = v.object({ status: TunnelStatus });
export type TunnelReply = v.InferOutput<typeof TunnelReply>;

/** Leaves a margin below the 200 concurrent requests that a Cloudflare quick tunnel allows. */
export const TUNNEL_STUDENTS_MAX = 150;

/** Whether a URL leads through a quick tunnel, and so stops working when that closes. */
export function isTunnelUrl(url: string): boolean {
  return /^https:\/\/[a-z\d-]+\.trycloudflare\.com(?:\/|$)/.test(url);
}
