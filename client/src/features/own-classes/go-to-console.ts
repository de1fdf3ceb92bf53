import type { SetupId } from '#shared/boards/boards.ts';
import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { findLiveRound } from '#shared/lessons/courses.ts';
import type { ClusterSetup } from '#shared/recording/cluster-setup.ts';
import type { Overflow } from '#shared/wire/classroom.ts';
import type { QuizCue } from '#shared/wire/quiz-cues.ts';
import { continuationOf } from '#shared/plans/continuation.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import { router } from '#client/src/ui/router.svelte.ts';
import { pathOf } from '#client/src/ui/router.ts';
import { serverPath } from '#client/src/ui/server-path.ts';
import { saveRecentClassroom } from './recent.ts';

/** What another page asks a console to do. The console does it, because it knows which answers would be lost. */
export type ConsoleRequest =
  | { readonly kind: 'resume' }
  /** Replaces the class's plan, and opens its first lobby. */
  | { readonly kind: 'plan'; readonly plan: TeachingPlan }
  /** Replaces the class's copy of the plan that it is in the middle of, and continues from its place. */
  | { readonly kind: 'changed-plan'; readonly plan: TeachingPlan }
  /** Starts the next row of the class's plan. */
  | { readonly kind: 'item'; readonly item: string }
  | { readonly kind: 'quiz'; readonly cue: QuizCue }
  | {
      readonly kind: 'lesson';
      readonly lesson: string | object;
      readonly language?: string | undefined;
      /** The IDs of the slides that the editor has marked to reread. */
      readonly unchecked?: readonly string[] | undefined;
    }
  | { readonly kind: 'setup'; readonly setup: SetupId }
  | { readonly kind: 'free-play'; readonly form: ClusterSetup; readonly overflow: Overflow };

type OpenedClass = { readonly id: string; readonly code: string; readonly consoleUrl: string };

/** It is not in the address, so that neither a reload nor Back starts anything a second time. */
let pending: { readonly code: string | null; readonly request: ConsoleRequest } | null = null;

/** Goes to the console of a new class. The screen may be mirrored, so the key stays out of the address bar. */
export function goToNewClass({ id, code, consoleUrl }: OpenedClass, title: string): void {
  saveRecentClassroom({ id, code, title, openedAt: Date.now(), students: 0 });
  const [path = '', secret = ''] = consoleUrl.split('#');
  const isStored = new InstructorKey(code).store(secret);
  router.go(serverPath(isStored ? path : consoleUrl));
}

/** Goes to the console of a class whose secret this browser has. */
export function goToClass(code: string, request: ConsoleRequest): void {
  pending = { code: parseRoomCode(code), request };
  addEventListener('popstate', () => (pending = null), { once: true });
  router.go(pathOf({ name: 'console', code }));
}

/** The request with which this console was opened, if any. It is returned only once. */
export function takeConsoleRequest(code: string): ConsoleRequest | null {
  const request = pending?.code === code ? pending.request : null;
  pending = null;
  return request;
}

/** What Continue asks of a class's console. */
export function requestToContinue(progress: ClassProgress): ConsoleRequest {
  const { starts, plan } = continuationOf(progress);
  if (starts === null || plan === null) return { kind: 'resume' };
  return plan.id === progress.teachingPlan?.id ? { kind: 'item', item: starts.id } : { kind: 'plan', plan };
}

/** `part`: the ID of a lesson or a live round, or a lesson file. */
export function requestToStart(part: string | object, language?: string): ConsoleRequest {
  const round = findLiveRound(part);
  return round === null ? { kind: 'lesson', lesson: part, language } : { kind: 'setup', setup: round.setup };
}
