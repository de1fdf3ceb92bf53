import type { PdfPage } from '#shared/plans/pdf-pages.ts';
import type { Position } from '#shared/sequence/entries.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import type { CurrentAct } from '../acts/current-act.ts';
import type { MeetingRecorder } from '../acts/meeting-recorder.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { ClassPages } from '../teaching/pdf/class-pages.ts';
import type { DrawnPage } from '../teaching/pdf/page-memory.ts';
import type { EarlierScreen } from '../views/earlier-screen.ts';
import type { Screens } from '../views/screens.ts';
import type { WallDisplay } from '../views/wall-display.ts';
import { CLASS_ENDED } from './cues.ts';
import type { ScreenSessions } from './screen-sessions.ts';

const NO_SUCH_SCREEN = refusal('refused', 'position: the wall has not shown this', 'row-changed');

export interface SlideActionsDeps {
  readonly stored: Pick<StoredClassroom, 'plan' | 'sequence'>;
  readonly act: CurrentAct;
  readonly pages: ClassPages;
  readonly earlierScreen: EarlierScreen;
  readonly wallDisplay: WallDisplay;
  readonly meetings: Pick<MeetingRecorder, 'noteTeaching'>;
  readonly screenSessions: ScreenSessions;
  readonly screens: Screens;
}

/**
 * Leafs through a lecture: turns the pages of the teacher's PDF, takes their images from the console, and shows earlier
 * screens. Walls and consoles are updated at once, and phones afterwards, so that a large class does not delay the wall.
 */
export class SlideActions {
  readonly #deps: SlideActionsDeps;

  constructor(deps: SlideActionsDeps) {
    this.#deps = deps;
  }

  /** Throws StoreError. */
  async turnPage(item: string, page: number): Promise<RequestResult<object>> {
    const { stored, act, meetings, screenSessions, screens } = this.#deps;
    if (act.ended) return CLASS_ENDED;
    meetings.noteTeaching();
    if (!(await stored.plan.turnPage(item, page)))
      return refusal(
        'refused',
        'item: these slides are not on the wall, or have no such page to come',
        'row-changed',
      );
    screenSessions.setMeetingEnding(null);
    screenSessions.setBlank(false);
    screens.publishWallsAndConsoles();
    return { ok: true };
  }

  /** Null returns to the present. Looking back is not teaching on, so a meeting that has ended stays so. Throws StoreError. */
  async showEarlier(position: Position | null): Promise<RequestResult<object>> {
    const { stored, act, earlierScreen, wallDisplay, screenSessions, screens } = this.#deps;
    if (act.ended) return CLASS_ENDED;
    if (!(await stored.sequence.lookAt(position, wallDisplay.meetingEnding !== null))) return NO_SUCH_SCREEN;
    screenSessions.setBlank(false);
    await earlierScreen.prepare();
    screens.publishWallsAndConsoles();
    return { ok: true };
  }

  /** Keeps a page's image in memory. False if the memory for pages is full. */
  supplyPage(page: PdfPage, drawn: DrawnPage): boolean {
    const { pages, screens } = this.#deps;
    if (!pages.keep(page, drawn)) return false;
    if (pages.readShown(page) !== null) screens.classChanged();
    screens.publishWallsAndConsoles();
    return true;
  }
}
