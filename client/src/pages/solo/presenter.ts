import { WATCHER_EVENTS } from '../../../../shared/wire/classroom.ts';
import { WIRE_VERSION } from '../../../../shared/wire/event.ts';
import type { ServerPayload } from '../../../../shared/wire/events.ts';
import type { ClassKeys } from '../../../../shared/wire/solo.ts';
import { ConsoleClassroom } from '../console/state/console-classroom.svelte.ts';
import { openConnection, type Connection } from '../../net/connection.ts';

type SlideEvent = ServerPayload<'slide'>;

/** Connects as the instructor, to show slides and press Next. Unlike a console it replays no recording. */
export function connectPresenter(
  { code, secret }: ClassKeys,
  isHomework: boolean,
): { readonly classroom: ConsoleClassroom; close(): void } {
  const plain = openConnection(code, WATCHER_EVENTS, () => ({
    wire: WIRE_VERSION,
    role: 'instructor',
    secret,
  }));
  const on: Connection['on'] = (event, handler) =>
    plain.on(event, (payload) => {
      handler(event === 'slide' ? forOnePerson(payload as SlideEvent, isHomework) : payload);
    });
  const connection = Object.create(plain, { on: { value: on } }) as Connection;
  const classroom = new ConsoleClassroom(code, connection);
  classroom.listen(connection);
  return {
    classroom,
    close() {
      classroom.connection.stop();
      plain.close();
    },
  };
}

/** The class counts a student for each phone, but one person holds them all: a single vote is a full turnout. */
function forOnePerson({ slide, notes }: SlideEvent, isHomework: boolean): SlideEvent {
  if (slide?.content.kind !== 'question' || notes === null) return { slide, notes };
  const { content } = slide;
  const question = isHomework ? { ...content.question, students: 1 } : content.question;
  const { next } = notes;
  return {
    slide: { ...slide, content: { ...content, question } },
    notes:
      next.does === 'slide' && question.answered > 0
        ? { ...notes, next: { ...next, closesSparseVote: false } }
        : notes,
  };
}
