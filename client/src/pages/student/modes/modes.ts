import type { BoardId } from '#shared/boards/boards.ts';
import type { ForegroundMode } from '#shared/teaching/foreground.ts';
import { LazyTable } from '#client/src/net/lazy-table.svelte.ts';
import { withTranslation } from '#client/src/net/with-translation.ts';
import type { StudentState } from '../state/student-state.svelte.ts';
import type { PhoneMode } from './mode.ts';

export type ModeName = BoardId | ForegroundMode;

/** One module for each board and each other activity. A phone fetches only those that its class plays. */
export const MODES = new LazyTable<ModeName, PhoneMode>({
  reads: async () => (await withTranslation('reads', () => import('./reads.ts'))).mode,
  canvas: async () => (await withTranslation('canvas', () => import('./canvas.ts'))).mode,
  regions: async () => (await withTranslation('canvas', () => import('./regions.ts'))).mode,
  plain: async () => (await withTranslation('plain', () => import('./plain.ts'))).mode,
  shop: async () => (await withTranslation('shop', () => import('./shop.ts'))).mode,
  case: async () => (await withTranslation('case', () => import('./case.ts'))).mode,
  repeat: async () => (await withTranslation('lesson', () => import('./repeat.ts'))).mode,
  challenge: async () => (await withTranslation('challenge', () => import('./challenge.ts'))).mode,
  lesson: async () => (await withTranslation('lesson', () => import('./lesson.ts'))).mode,
});

export function modeNameOf({ foreground, lesson, playing }: StudentState): ModeName {
  if (foreground === 'challenge' || foreground === 'case' || foreground === 'repeat') return foreground;
  if (lesson.activity !== null) return 'lesson';
  return playing?.board ?? 'plain';
}

/** Null while it loads. Reactive. */
export function modeOf(student: StudentState): PhoneMode | 'failed' | null {
  return MODES.get(modeNameOf(student));
}
