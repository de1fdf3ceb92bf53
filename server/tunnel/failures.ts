const USE_HOTSPOT = "Connect only this computer to a phone's hotspot, and try again.";

const INSTALL: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'with "brew install cloudflared"',
  win32: 'with "winget install --id Cloudflare.cloudflared"',
};

/** Why sharing failed and what to do, for the terminal and the console. */
export const FAILURES = {
  missing: `The program cloudflared was not found. Install it ${INSTALL[process.platform] ?? 'from https://github.com/cloudflare/cloudflared'}, or set CLOUDFLARED to its path. Then restart Quorum Call; your class is kept.`,
  cannotStart: (reason: string): string =>
    `Couldn't start cloudflared (${reason}). Check that it runs in a terminal, or set CLOUDFLARED to its path.`,
  offline: `Couldn't reach Cloudflare: this network is offline or blocks it. ${USE_HOTSPOT}`,
  refused: 'Cloudflare refused to open a tunnel. Try again in a few minutes.',
  blocked: `The tunnel did not connect. This network may block outgoing port 7844. ${USE_HOTSPOT}`,
  unreachable: `The shared address does not answer. This network may block trycloudflare.com. ${USE_HOTSPOT}`,
  interrupted:
    "The shared address has stopped answering. Check this computer's internet connection, or connect it to a phone's hotspot. If the address answers again, students reconnect by themselves.",
  busy: 'The shared address is overloaded: Cloudflare allows only 200 requests at once. Ask students to close spare tabs and not to reload. Keep sharing, and they reconnect by themselves.',
  exited: (lastLine: string): string =>
    `cloudflared stopped unexpectedly. Try again, and update it if this repeats.${lastLine === '' ? '' : ` Its last message: ${lastLine}`}`,
};
