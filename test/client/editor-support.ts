import { expect, vi } from 'vitest';
import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
import { dryRun, type DryRun, type DryRunResult } from '#client/src/features/lesson-picker/dry-run.ts';
import type { EditorSession } from '#client/src/pages/editor/session.svelte.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';

export function play(lesson: object | string): DryRun {
  return dryRun(typeof lesson === 'string' ? lesson : JSON.stringify(lesson));
}

/** A copy of the built-in lesson with this number. */
export function builtIn(number: number): Lesson {
  return JSON.parse(JSON.stringify(CATALOGUE.find(({ id }) => Number.parseInt(id, 10) === number)?.file));
}

/** A browser's storage that throws `failure.name` on writing, while that is set. */
export function stubStorage(): { name: string | null } {
  const failure = { name: null as string | null };
  const items: Record<string, string> = {};
  const methods = {
    getItem: (key: string) => items[key] ?? null,
    removeItem: (key: string) => delete items[key],
    setItem: (key: string, text: string) => {
      if (failure.name !== null) throw new DOMException('refused', failure.name);
      items[key] = text;
    },
  };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(items, methods));
  return failure;
}

/** Does what the editor's page does after an edit. Null if bots cannot play the draft. */
export async function playDraft(session: EditorSession): Promise<DryRunResult | null> {
  session.draft.commit(null);
  session.bots.play(session.playableJson);
  await vi.waitFor(() => expect(session.isPlaying).toBe(false), { interval: 1, timeout: 60_000 });
  session.takeResult();
  return session.bots.result.played;
}

/** The bots' worker, on this thread. */
export class InlineWorker extends EventTarget {
  postMessage(json: string): void {
    queueMicrotask(() => this.dispatchEvent(new MessageEvent('message', { data: { result: play(json) } })));
  }
  terminate(): void {}
}
