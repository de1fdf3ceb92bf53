import { classroomOf, locationOf } from '#shared/classroom/recording-id.ts';
import { storyPath } from '../../../features/story/story-path.ts';
import { pathOf } from '../../../ui/router.ts';
import type { Position } from './playback.svelte.ts';

/** What an address asks of the player. */
export type PlayerRequest = {
  readonly start: Position;
  /** Starts playing at once. */
  readonly plays: boolean;
  /** Opens Inspect. */
  readonly inspects: boolean;
  /** Opens it on what this node knew. */
  readonly node: string | null;
  /** Changes to the past, as `parseEdits` reads them. */
  readonly change: string | null;
};

/** `tools` and `back` were the addresses of Analyse up to release 0.8.0, and `node` those of phones up to 0.5.0. */
export function readAddress(recording: string, query: URLSearchParams): PlayerRequest {
  const node = query.get('node');
  const inspects = query.has('tools') || node !== null;
  const at = node === null ? parseInt(query.get('at') ?? '') : Number.MAX_SAFE_INTEGER;
  const { act, cluster } = locationOf(recording);
  const step = query.get('step') ?? query.get('back') ?? (inspects ? `${act}-${cluster}` : String(act));
  const start = Number.isNaN(at) ? { step } : { recording, at: Math.max(0, at) };
  return { start, plays: query.has('play'), inspects, node, change: query.get('change') };
}

/** `id`: of the class, or of a recording that has no chapter in it. */
export function addressOf(id: string, position: Position, change: string | null): string {
  const path =
    'at' in position
      ? `${pathOf({ name: 'replay', id: position.recording })}?at=${position.at}`
      : id === classroomOf(id)
        ? storyPath(id, position.step)
        : `${pathOf({ name: 'replay', id })}?tools`;
  return change === null ? path : `${path}&change=${encodeURIComponent(change)}`;
}
