import { newRef, type BrowserLine } from './browser-line.ts';

/* Giving a lesson over real sockets. */

/** From now on, the student sends the request on each card as soon as it arrives. */
export function playCards({ socket }: BrowserLine): void {
  socket.on('activity', ({ activity }) => {
    const card = activity?.card;
    if (card) socket.emit('operate', { ref: card.ref, request: card.request }, () => undefined);
  });
}

/** Presses Next on the slide that the console shows. */
export function pressNext(teacher: BrowserLine) {
  const { slide, notes } = teacher.all('slide').at(-1);
  const cue = { kind: 'slide', move: 'next', act: notes.act, from: slide.index } as const;
  return teacher.request('cue', { ref: newRef(), cue });
}

/** Presses Next whenever a slide is over, until the console shows the first slide of a section. */
export async function advanceTo(teacher: BrowserLine, section: string): Promise<void> {
  await teacher.next('slide');
  for (let { slide } = teacher.all('slide').at(-1); slide.section !== section;) {
    const { index } = slide;
    await teacher.next('slide', (shown) => shown.slide.index === index && shown.notes.next.does === 'slide');
    await pressNext(teacher);
    ({ slide } = await teacher.next('slide', (shown) => shown.slide.index > index));
  }
}
