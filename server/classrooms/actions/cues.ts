import { READY_SETUPS, type SetupId } from '../../../shared/boards/boards.ts';
import { setupForm } from '../../../shared/boards/setups.ts';
import type { NodeLimits } from '../../../shared/round/ready-form.ts';
import type { Cue } from '../../../shared/wire/classroom.ts';
import { refusal, type RequestResult } from '../../clusters/recording/request-result.ts';
import { Cancelled, QueueFull } from '../../jobs/errors.ts';
import type { Activities } from '../activities/activities.ts';
import type { Acts } from '../acts/acts.ts';
import type { CurrentAct } from '../acts/current-act.ts';
import type { JoinService } from '../acts/join-service.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { Screens } from '../views/screens.ts';
import type { ScreenSessions } from './screen-sessions.ts';

export const CLASS_ENDED = refusal('ended', 'the classroom has ended');

export interface CuesDeps {
  readonly stored: Pick<StoredClassroom, 'history' | 'roster' | 'decisionLimit' | 'wall'>;
  readonly act: CurrentAct;
  readonly acts: Acts;
  readonly joinService: Pick<JoinService, 'waiting'>;
  readonly nodesMax: NodeLimits;
  readonly activities: Activities;
  readonly screenSessions: ScreenSessions;
  readonly screens: Screens;
}

/** Runs the instructor's cues, which apply to the whole class, and publishes their effects at once. */
export class Cues {
  readonly #deps: CuesDeps;

  constructor(deps: CuesDeps) {
    this.#deps = deps;
  }

  /** Throws StoreError. */
  async run(cue: Cue, ref: string): Promise<RequestResult<object>> {
    const { act, screens } = this.#deps;
    if (act.ended && cue.kind !== 'podium') return CLASS_ENDED;
    try {
      return await this.#dispatch(cue, ref);
    } catch (error) {
      if (error instanceof Cancelled)
        return refusal('refused', 'the lesson or the class has been closed', 'class-closed');
      if (error instanceof QueueFull) return refusal('too-fast', error.message);
      throw error;
    } finally {
      await screens.publishAllInSlices();
    }
  }

  async #dispatch(cue: Cue, ref: string): Promise<RequestResult<object>> {
    const { stored, act, acts, activities, screenSessions } = this.#deps;
    switch (cue.kind) {
      case 'act':
        return acts.start(cue, ref);
      case 'ready-setup':
        return this.#startReadySetup(cue.setup, ref);
      case 'overflow':
        await stored.history.changeCurrent(() => ({ overflow: cue.overflow }));
        return { ok: true };
      case 'wall':
        screenSessions.setWallClusters(cue.clusters);
        return { ok: true };
      case 'language':
        await stored.wall.set({ language: cue.language });
        return { ok: true };
      case 'podium':
        screenSessions.setPodiumShown(cue.shown);
        return { ok: true };
      case 'decision-limit':
        await stored.decisionLimit.set(cue.seconds);
        return { ok: true };
      case 'extra-time':
        if (!stored.roster.has(cue.person))
          return refusal('refused', 'person: this student has left the class', 'student-left');
        await stored.roster.setExtraTime(cue.person, cue.isGiven);
        return { ok: true };
      case 'skip-decisions':
        for (const { decisions } of act.clusters) decisions?.skip();
        return { ok: true };
      default:
        return activities.run(cue, ref);
    }
  }

  #startReadySetup(id: SetupId, ref: string): Promise<RequestResult<object>> {
    const { stored, acts, joinService, nodesMax } = this.#deps;
    const students = stored.roster.size + joinService.waiting;
    const forms = READY_SETUPS.filter((setup) => setup.id === id).map((setup) =>
      setupForm(setup, students, nodesMax),
    );
    return acts.start({ forms, overflow: 'share' }, ref);
  }
}
