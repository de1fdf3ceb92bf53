import type { ChallengeId } from '#shared/challenges/rules.ts';
import { browserStudent } from '../browser-data/browser-student.svelte.ts';
import { Draft } from './draft.svelte.ts';
import type { EditorSnapshot } from './editor/code-view.ts';
import { Tester } from './tester.svelte.ts';

/** A student's work on one challenge. It outlasts its screen, which a poll or another challenge may replace. */
export class Workspace {
  readonly challenge: ChallengeId;
  readonly draft: Draft;
  readonly tester: Tester;
  isTaskOpen = $state(true);
  hintsShown = $state(0);
  /** The editor as it was when it last left the screen. */
  editor: EditorSnapshot | null = $state.raw(null);

  constructor(challenge: ChallengeId, storagePrefix?: string) {
    this.challenge = challenge;
    this.draft = new Draft(challenge, storagePrefix);
    this.tester = new Tester(challenge);
  }
}

let workspaces: Partial<Record<ChallengeId, Workspace>> = {};

function forgetWorkspaces(): void {
  workspaces = {};
}

/** The same workspace until the page is closed or its student leaves. */
export function workspaceOf(challenge: ChallengeId): Workspace {
  browserStudent.onDeparture(forgetWorkspaces);
  return (workspaces[challenge] ??= new Workspace(challenge));
}
