import { untrack } from 'svelte';
import { isCut } from '../../../moments/faults.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { askedIn, isDue } from './suggested-question.ts';

/** The class sees the outcome on the stage before the votes cover it. Real milliseconds. */
const GRADE_AFTER_MS = 3000;

/**
 * Grades a suggested question once the run has answered it, and uncovers the live cluster on the wall when the teacher
 * moves on. Call it inside an effect.
 */
export function keepWallCurrent(clusterConsole: ClusterConsole): void {
  const { classroom, rewinder, live } = clusterConsole;
  const { cues } = classroom;
  const canGrade = $derived(isDue(clusterConsole));

  $effect(() => {
    if (!canGrade) return;
    const timer = setTimeout(() => void cues.question('grade'), GRADE_AFTER_MS);
    return () => clearTimeout(timer);
  });
  onChange(
    () => (live.situation === null ? undefined : clusterConsole.faults.some(isCut)),
    () => {
      rewinder.show(null);
      const state = askedIn(clusterConsole)?.is;
      if (state === 'open') void cues.question('close');
      if (state === 'graded') void cues.question('dismiss');
    },
  );
  onChange(
    () => classroom.poll?.is === 'open' || classroom.poll?.is === 'graded' || classroom.overlay === 'end',
    (needsWall) => {
      if (needsWall) rewinder.show(null);
    },
  );
}

/** Calls `react` when a value changes after it has first become known. */
function onChange<T>(read: () => T | undefined, react: (value: T) => void): void {
  let last: T | undefined;
  $effect(() => {
    const value = read();
    if (value === undefined) return;
    if (last !== undefined && value !== last) untrack(() => react(value));
    last = value;
  });
}
