import type { BoardId } from '#shared/boards/boards.ts';
import type { ClusterKind } from '#shared/round/ready-form.ts';
import type { ClassKeys } from '#shared/wire/solo.ts';
import type { LinkControls } from '#client/src/diagrams/map/controls.ts';
import type { PostToWorker } from '#client/src/net/port-transport.ts';
import { language } from '#client/src/ui/language.svelte.ts';
import { parseRoute, routePathIn, routeQueryIn } from '#client/src/ui/router.ts';
import { serverPath } from '#client/src/ui/server-path.ts';
import type { ReportUnread } from '../student/round/unread-result.ts';

/** What the lesson is waiting for on a phone. */
export type PhoneTask = 'turn' | 'vote' | 'goal';

export type PhoneStatus = {
  /** The node, or its name in the story. */
  readonly label: string;
  readonly task: PhoneTask | null;
};

/** What solo.html offers to its frames. They share its origin, so they call it directly. */
export interface PaneHost {
  readonly keys: ClassKeys;
  readonly post: PostToWorker;
  /** One person plays a live round, with bots for everybody else. */
  readonly isSinglePlayer?: true;
  /** Resolves when a frame's later downloads would no longer delay the page's first screen. */
  readonly settled?: Promise<void>;
  /** Shows another screen of this class. */
  readonly open: (page: PaneTarget) => void;
  readonly report?: (phone: number, status: PhoneStatus) => void;
  readonly reportUnread?: ReportUnread;
  /** Lets the player cut and heal the links on the wall. */
  readonly links?: LinkControls;
}

/** What solo.html offers while its class is starting, so that a phone's frame can load what it will need. */
export type StartingHost = {
  readonly board: BoardId;
  readonly cluster: ClusterKind;
  readonly started: Promise<PaneHost>;
};

export type PaneTarget =
  | { readonly kind: 'phone'; readonly index: number }
  /** `search` is the query that the page would have, with its `?`. */
  | { readonly kind: 'page'; readonly path: string; readonly search?: string };

type HostWindow = { quorumCallSolo?: PaneHost | StartingHost | undefined };

export function offerPaneHost(host: PaneHost | StartingHost | undefined): void {
  (window as HostWindow).quorumCallSolo = host;
}

/** Null unless this page is a frame of solo.html. */
export function paneHost(): PaneHost | StartingHost | null {
  try {
    return (parent as HostWindow).quorumCallSolo ?? null;
  } catch {
    // The parent has another origin.
    return null;
  }
}

/** Follows a link in a frame. Screens of this class exist only in this tab, so they open in place. */
export function leavePane(host: PaneHost, address: string): void {
  const url = new URL(address, location.href);
  const path = routePathIn(url);
  const isOfClass = ['screen', 'console', 'replay', 'recordings', 'interview'].includes(
    parseRoute(path).name,
  );
  if (isOfClass) host.open({ kind: 'page', path, search: routeQueryIn(url) });
  else parent.location.assign(url);
}

/** A frame speaks its page's language. */
export function paneUrl(target: PaneTarget): string {
  const query = new URLSearchParams(target.kind === 'page' ? target.search : '');
  if (target.kind === 'page') query.set('page', target.path);
  else query.set('phone', String(target.index));
  // Some web hosts drop the query in a redirect. `entries/pane.ts` puts it back.
  return serverPath(`/pane.html?lang=${language.chosen}#${query}`);
}

export function paneTarget(search: string): PaneTarget {
  const query = new URLSearchParams(search);
  const path = query.get('page');
  return path === null ? { kind: 'phone', index: Number(query.get('phone')) } : { kind: 'page', path };
}
