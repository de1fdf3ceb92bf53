import type { Plugin } from 'vite';

/** Drops Engine.IO's WebTransport client. The pages ask only for WebSocket and polling, which the server offers. */
export function withoutWebTransport(): Plugin {
  return {
    name: 'without-webtransport',
    apply: 'build',
    load: {
      filter: { id: /engine\.io-client.build.esm.transports.webtransport\.js$/ },
      handler: () => 'export const WT = undefined;',
    },
  };
}
