import { TAB_REPLY_MS } from '#client/src/ui/tab-reply.ts';
import { openTabChannel } from '#client/src/ui/tab-channel.ts';

export type ClickerMove = 'next' | 'back' | 'playAgain' | 'stepForward' | 'stepBack' | 'blank' | 'overview';

/** Clickers send Page Down and Page Up, or one pair of arrow keys. Their button for a black screen sends B or a period. */
const MOVES: Readonly<Record<string, ClickerMove | undefined>> = {
  PageDown: 'next',
  PageUp: 'back',
  ArrowRight: 'next',
  ArrowLeft: 'back',
  ArrowDown: 'next',
  ArrowUp: 'back',
  ' ': 'next',
  r: 'playAgain',
  R: 'playAgain',
  s: 'stepForward',
  S: 'stepForward',
  a: 'stepBack',
  A: 'stepBack',
  b: 'blank',
  B: 'blank',
  '.': 'blank',
  o: 'overview',
  O: 'overview',
};

export function clickerMoveOf(event: KeyboardEvent): ClickerMove | undefined {
  return event.ctrlKey || event.metaKey || event.altKey || event.shiftKey ? undefined : MOVES[event.key];
}

/** The wall asks who is there and sends its move to the first console that replies, so two consoles move only once. */
type RelayMessage =
  | { readonly kind: 'find-console' }
  | { readonly kind: 'console'; readonly id: number }
  | { readonly kind: 'move'; readonly id: number; readonly move: ClickerMove };

function openRelay(code: string, onmessage: (message: RelayMessage) => void) {
  const channel = openTabChannel(`quorum-call:clicker:${code}`);
  if (channel !== null) channel.onmessage = ({ data }: MessageEvent<RelayMessage>) => onmessage(data);
  return { post: (message: RelayMessage) => channel?.postMessage(message), close: () => channel?.close() };
}

/** Sends a move from the wall to a console of the class in this browser. Resolves to false if there is none. */
export function relayMove(code: string, move: ClickerMove): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => finish(false), TAB_REPLY_MS);
    const relay = openRelay(code, (message) => {
      if (message.kind !== 'console') return;
      relay.post({ kind: 'move', id: message.id, move });
      finish(true);
    });
    function finish(isDelivered: boolean): void {
      clearTimeout(timer);
      relay.close();
      resolve(isDelivered);
    }
    relay.post({ kind: 'find-console' });
  });
}

/** Receives the moves that a wall in this browser relays, until the returned function is called. */
export function onRelayedMove(code: string, onmove: (move: ClickerMove) => void): () => void {
  const id = Math.random();
  const relay = openRelay(code, (message) => {
    if (message.kind === 'find-console') relay.post({ kind: 'console', id });
    else if (message.kind === 'move' && message.id === id) onmove(message.move);
  });
  return relay.close;
}
