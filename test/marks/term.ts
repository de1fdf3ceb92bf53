import { expect } from 'vitest';
import { groupOf, PaintingClass } from '../canvas/painting-class.ts';
import { CUT } from '../support/guided-run.ts';
import { write } from '../teaching/example.ts';
import { newRef, VirtualClass, type Screen } from '../teaching/virtual-class.ts';
import { drawCorrection } from './corrections.ts';
import { Diary, type Asking, type Device, type Meeting } from './diary.ts';
import { Draws } from './draws.ts';
import { GOAL_LESSON, ORIGINAL, type OwnLesson } from './lessons.ts';

const HOUR = 3_600_000;
const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva', 'Finn', 'Gus', 'Hana', 'Ivo', 'Jo', 'Kim', 'Lea'];
const NICKNAMES = [
  'Quartz',
  'Willow',
  'Xylo',
  'Yeti',
  'Zorro',
  'Pixel',
  'Rocket',
  'Tundra',
  'Umbra',
  'Vortex',
];
const FREE_PLAY = { system: 'single-copy', nodes: 3, overflow: 'share' };
const CHOICES = ['One', 'Two', 'Three'].map((text) => ({ text }));
const NUMBER = { min: 0, max: 20, within: 2 };
const RUN_CHOICES = [false, true].map((split) => ({ text: split ? 'Yes' : 'No', when: { split } }));

export const OWN_KINDS = ['own', 'case', 'opinion', 'run', 'again'] as const;
export const POLL_EXITS = ['shown', 'dismissed', 'replaced', 'part', 'system', 'finished'] as const;
export const LESSON_EXITS = ['restart', 'free-play', 'part', 'covered'] as const;

type Phone = { screen: Screen; device: Device };

/** Plays a term in one class, and writes a diary. Students are absent or late, and change phones and names, at random. */
export class Term {
  readonly room: VirtualClass;
  readonly diary: Diary;
  readonly draws: Draws;
  /** By student: the one that they used last. */
  readonly #phones = new Map<string, Phone>();
  readonly #nicknames = [...NICKNAMES];
  #here = new Set<string>();
  #expected: string[] = [];
  /** The question that takes votes, and which of its votes is open. */
  #voting: { asking: Asking; round: number };
  /** While a goal is open: who sat in each cluster, and when it reached the goal. */
  #goal: {
    asking: Asking;
    meeting: Meeting;
    reached: Map<string, Meeting>;
    seats: Map<string, { device: Device; meeting: Meeting }[]>;
  } | null = null;

  private constructor(room: VirtualClass, seed: number, timeZone: string) {
    this.room = room;
    this.diary = new Diary(timeZone);
    this.draws = new Draws(seed);
  }

  static async open(seed: number, timeZone: string): Promise<Term> {
    return new Term(await VirtualClass.open({ form: FREE_PLAY }), seed, timeZone);
  }

  /** Everybody has gone home, and the server has been off. Two students will be late, and some do not come. */
  async meet(time: string): Promise<void> {
    const { draws } = this;
    await this.room.later(0);
    this.room.hoursLater += (Date.parse(time) - this.room.clock.wall()) / HOUR;
    await this.restart('stop');
    this.diary.meetings.push({ began: null, there: new Set() });
    this.#here = new Set();
    const enrolled = NAMES.slice(0, 8 + this.diary.meetings.length);
    const absent = [draws.pick(enrolled), draws.pick(enrolled)];
    const coming = enrolled.filter((name) => !absent.includes(name));
    this.#expected = [0, 1].map(() => coming.splice(draws.below(coming.length), 1)[0]);
    for (const name of coming) await this.#arrive(name);
  }

  async restart(how: 'kill' | 'stop'): Promise<void> {
    const now = this.room.clock.wall();
    // The next server's clock starts again, so the time that has passed on this one is carried over.
    this.room.hoursLater += (this.room.clock.now() - 1000) / HOUR;
    await this.room.restart(how);
    expect(this.room.clock.wall()).toBeGreaterThanOrEqual(now - 1);
    await this.room.pass(500);
  }

  wait(minutes: number): void {
    this.room.hoursLater += minutes / 60;
  }

  async latecomer(): Promise<void> {
    await this.#arrive(this.#expected.pop());
  }

  async replacePhone(): Promise<void> {
    await this.#joinAnew(this.draws.pick(this.#recognised));
  }

  /** A student gives the device in their hand another name, whether it is their first or a later one. */
  async rename(): Promise<void> {
    const { screen, device } = this.#phones.get(this.draws.pick(this.#recognised));
    device.name = this.#nicknames.pop();
    expect(await this.room.settle(screen.send('rename', { name: device.name }))).toMatchObject({ ok: true });
  }

  async correct(): Promise<void> {
    const patch = drawCorrection(this.diary, this.draws);
    if (patch !== null) await this.room.settle(this.room.classroom.stored.marking.correct(patch));
  }

  async teach(lesson: OwnLesson): Promise<void> {
    await this.beginLesson(lesson);
    await this.finishLesson(lesson);
  }

  /** Stops while the prediction's vote is open. */
  async beginLesson({ file, language, prediction }: OwnLesson): Promise<void> {
    await this.#give(file, language);
    await this.room.playTo('predict');
    const question = `${file.words.title}: ${prediction.question}`;
    this.#noteAsking({ kind: 'lesson', isPrediction: true, question, choices: 3, key: prediction.right });
    await this.vote();
  }

  async finishLesson({ file, closing }: OwnLesson): Promise<void> {
    await this.#maybeDiscuss();
    await this.#maybeCover();
    await this.room.playTo('apply', 'question');
    this.#voting.asking.state = 'shown';
    const question = `${file.words.title}: ${closing.question}`;
    this.#noteAsking({ kind: 'lesson', question, choices: 2, key: closing.right });
    await this.vote();
    await this.#maybeDiscuss();
    await this.room.playTo('summary');
    this.#voting.asking.state = 'shown';
  }

  /** Leaves a lesson while its prediction's vote is open. */
  async abandonLesson(lesson: OwnLesson, exit: (typeof LESSON_EXITS)[number]): Promise<void> {
    await this.beginLesson(lesson);
    await this.#maybeDiscuss();
    if (exit === 'covered') await this.ask('own');
    if (exit === 'restart' || exit === 'free-play')
      expect(await this.room.press(exit)).toMatchObject({ ok: true });
    else await this.#give(ORIGINAL.file);
    this.#noteAllClosed();
  }

  /** Changes the system while a round's prediction is open, so that no run says what was right. */
  async abandonRound(): Promise<void> {
    await this.#predictRound();
    await this.#changeSystem();
    this.#noteAllClosed();
  }

  /** Both sides of a cut paint one cell. The right prediction is the one that the wall ticks at the reveal. */
  async playRound(): Promise<void> {
    const painting = await this.#predictRound();
    await this.room.pass(5000);
    await painting.command(CUT);
    await this.room.pass(4000);
    const screens = [...this.#here].map((name) => this.#phones.get(name).screen);
    for (const group of ['A', 'B']) {
      const painter = screens.find((screen) => groupOf(screen) === group);
      expect(await painting.paint(painter, 1)).toEqual({ ok: true });
      await this.room.pass(200);
    }
    await painting.healAndReveal();
    await this.room.until(() => this.room.wall.question?.is === 'graded');
    Object.assign(this.#voting.asking, { state: 'shown', key: this.room.wall.question.right.indexOf(1) });
    expect(this.#voting.asking.key).not.toBe(-1);
    await this.#changeSystem();
  }

  /** The first exercise of a built-in lesson, whose second choice is right. The class leaves after its reveal. */
  async solveExercise(): Promise<void> {
    await this.#give('40-weaker-promises');
    const { room } = this;
    while (!room.wall.slide.exercise) {
      await room.press('next');
      await room.pass(500);
    }
    await room.until(() => room.wall.slide.exercise.display);
    const asking = this.#noteAsking({ kind: 'exercise', question: 'exercise', choices: 4, key: 1 });
    await this.vote();
    await room.press('next');
    await room.until(() => room.wall.slide.exercise.display?.results);
    asking.state = 'shown';
    await this.#changeSystem();
  }

  /** Asks a question outside the lesson, and stops while its vote is open. */
  async ask(kind: (typeof OWN_KINDS)[number] | 'number'): Promise<void> {
    const text = `Question ${this.diary.askings.length + 1}?`;
    if (kind === 'again') await this.#askAgain();
    else if (kind === 'number') {
      const key = this.draws.below(NUMBER.max + 1);
      await this.#cue({ kind: 'ask', question: { text, number: NUMBER }, key, interrupts: true });
      this.#noteAsking({ kind, choices: NUMBER.max + 1, key, within: NUMBER.within });
    } else if (kind === 'case') {
      await this.#cue({ kind: 'ask-case', skill: 'quorum-size', level: 1 });
      const [key] = this.room.teacher.latest['case'].case.key;
      this.#noteAsking({ kind, choices: this.#items.length, key: this.#items.indexOf(key) });
    } else {
      const key = kind === 'own' ? this.draws.below(CHOICES.length) : null;
      const question = { text, choices: kind === 'run' ? RUN_CHOICES : CHOICES };
      await this.#cue({ kind: 'ask', question, interrupts: true, ...(key !== null && { key }) });
      this.#noteAsking({ kind, isPrediction: kind === 'run', choices: question.choices.length, key });
    }
    await this.vote();
  }

  /** Ends the open question that is not a lesson's. */
  async leavePoll(exit: (typeof POLL_EXITS)[number]): Promise<void> {
    const { asking } = this.#voting;
    await this.#maybeDiscuss();
    if (this.draws.oneIn(4)) await this.restart('kill');
    if (exit === 'shown') await this.#cue({ kind: 'reveal' });
    if (exit === 'replaced') await this.#cue({ kind: 'ask', question: { text: 'Ready?', choices: CHOICES } });
    if (exit === 'finished') await this.#cue({ kind: 'saved-notice', shown: true });
    if (exit === 'part') await this.#give(ORIGINAL.file);
    if (exit === 'system') {
      // The question stays on the wall, and takes more answers.
      await this.#changeSystem();
      await this.vote();
    }
    if (exit !== 'part' && exit !== 'finished') await this.#cue({ kind: 'dismiss' });
    asking.state = exit === 'shown' && asking.key !== null ? 'shown' : 'left';
  }

  async end(): Promise<void> {
    const ending = this.room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'end' } });
    expect(await this.room.settle(ending)).toMatchObject({ ok: true });
    this.#noteAllClosed();
  }

  /** Most of those whose device has not answered the open vote do, and a few others change their answer. */
  async vote(): Promise<void> {
    await this.room.pass(500);
    const { draws } = this;
    const { asking, round } = this.#voting;
    for (const [place, name] of [...this.#here].entries()) {
      const { screen, device } = this.#phones.get(name);
      const hasAnswered = asking.answers.some((one) => one.device === device && one.round === round);
      const taps = hasAnswered ? draws.oneIn(5) : !draws.oneIn(4);
      if (!taps && place > 0) continue;
      const choice = asking.key !== null && draws.oneIn(3) ? asking.key : draws.below(asking.choices);
      const sent =
        asking.kind === 'case'
          ? screen.send('answer-case', { question: asking.number, answer: [this.#items[choice]] })
          : screen.send('answer', { question: asking.number, choice });
      expect(await this.room.settle(sent)).toEqual({ ok: true });
      this.#meeting.began ??= this.room.clock.wall();
      asking.meeting ??= this.#meeting;
      asking.answers.push({ device, round, choice });
    }
  }

  /** Stops on the slide on which the clusters try the goal. */
  async setGoal(): Promise<void> {
    await this.#give(GOAL_LESSON);
    await this.room.playTo('predict');
    const asking = this.#noteAsking({ kind: 'goal', question: 'goal', choices: 0, key: 1 });
    this.#meeting.began ??= this.room.clock.wall();
    await this.room.pass(5000);
    await this.room.playTo('run');
    this.#goal = { asking, meeting: this.#meeting, reached: new Map(), seats: new Map() };
    for (const name of this.#here) this.#noteSeat(name);
  }

  /** Somebody reads in each cluster that still has the goal before it. Some make that read stale, but with `leavesFirst` not the first. */
  async tryGoal({ leavesFirst = false } = {}): Promise<void> {
    this.#goal.meeting = this.#meeting;
    for (const name of this.#here) this.#noteSeat(name);
    const seated = [...this.#here].map((name) => ({ name, ...this.#placeOf(name) }));
    for (const cluster of new Set(seated.map((seat) => seat.cluster))) {
      if (this.#goal.reached.has(cluster)) continue;
      const own = seated.filter((seat) => seat.cluster === cluster);
      const [reader, writer] = [own.find(({ node }) => node === 'n1'), own.find(({ node }) => node !== 'n1')];
      const mayReach = !leavesFirst || cluster !== seated[0].cluster;
      const reaches = mayReach && reader !== undefined && writer !== undefined && !this.draws.oneIn(3);
      if (reaches) await this.#send(writer.name, write('green'));
      await this.#send((reader ?? writer).name, { kind: 'read', key: reaches ? 'colour' : 'other' });
      if (reaches) this.#goal.reached.set(cluster, this.#meeting);
    }
    await this.room.pass(3000);
  }

  /** Whoever arrives while the finished lesson is still on the wall that day shares their cluster's result. */
  async gradeGoal(afterwards: () => Promise<void>): Promise<void> {
    await this.room.playTo('result');
    await afterwards();
    const { asking, seats, reached } = this.#goal;
    const marked = new Map(this.diary.meetings.map((meeting) => [meeting, new Set<Device>()]));
    asking.state = 'shown';
    for (const [cluster, sat] of seats) {
      const last = reached.get(cluster) ?? sat.at(-1).meeting;
      for (const { device } of sat.filter(({ meeting }) => meeting === last)) {
        asking.answers.push({ device, round: 0, choice: Number(reached.has(cluster)) });
        marked.get(last).add(device);
      }
    }
    [[asking.meeting]] = [...marked].sort(([, a], [, b]) => b.size - a.size);
    this.#goal = null;
  }

  get #meeting(): Meeting {
    return this.diary.meetings.at(-1);
  }

  /** The students who are here under their own ID. */
  get #recognised(): string[] {
    return [...this.#here].filter((name) => this.#phones.get(name).device.identity === name);
  }

  get #items(): unknown[] {
    return this.room.classroom.stored.questions.shown.asked.practice.items;
  }

  async #predictRound(): Promise<PaintingClass> {
    await this.#cue({ kind: 'ready-setup', setup: 'split-brain' });
    const painting = new PaintingClass(this.room);
    await painting.move('predict');
    await this.room.pass(500);
    this.#noteAsking({ kind: 'run', isPrediction: true, question: 'round', choices: 4, key: null });
    await this.vote();
    return painting;
  }

  /** A second vote, between which and the first a student often changes phones. */
  async #maybeDiscuss(): Promise<void> {
    if (this.draws.oneIn(2)) return;
    if (this.#voting.asking.kind === 'lesson') await this.room.press('vote-again');
    else for (const kind of ['close', 'again']) await this.#cue({ kind });
    this.#voting.round = 1;
    if (this.draws.oneIn(2)) await this.replacePhone();
    await this.vote();
  }

  /** A question of the teacher's covers the lesson's, whose vote continues afterwards. */
  async #maybeCover(): Promise<void> {
    if (!this.draws.oneIn(3)) return;
    const covered = this.#voting;
    await this.ask(this.draws.pick(['own', 'case']));
    await this.leavePoll(this.draws.pick(['shown', 'dismissed', 'replaced']));
    this.#voting = covered;
    await this.vote();
  }

  /** A question whose key the teacher has changed is asked again with the new one. */
  async #askAgain(): Promise<void> {
    const { diary } = this;
    const candidates = diary.askings.filter(
      (one) =>
        /lesson|own|number/.test(one.kind) && one.state === 'shown' && diary.rightChoicesOf(one).length === 1,
    );
    const earlier = candidates.find((one) => diary.correctionOf(one).right) ?? this.draws.pick(candidates);
    await this.#cue({ kind: 'ask-again', question: earlier.number });
    const within = earlier.within === undefined ? undefined : diary.withinOf(earlier);
    this.#noteAsking({
      kind: 'again',
      choices: earlier.choices,
      key: diary.rightChoicesOf(earlier)[0],
      within,
    });
  }

  async #arrive(name: string): Promise<void> {
    const phone = this.#phones.get(name);
    this.#here.add(name);
    if (phone?.device.identity !== name || this.draws.oneIn(5)) return this.#joinAnew(name);
    if (this.#nicknames.length > 5 && this.draws.oneIn(10)) return this.#joinUnrecognised(name);
    await this.room.comeBack(phone.screen);
    this.#noteSeat(name);
  }

  /** A student gives their ID, and the name that their first device has. */
  async #joinAnew(student: string): Promise<void> {
    const first = this.diary.devices.find(({ identity }) => identity === student);
    const identity = { name: first?.name ?? student, studentId: `A${7000 + NAMES.indexOf(student)}` };
    await this.#join(student, { ...identity, identity: student }, first && true);
  }

  async #joinUnrecognised(student: string): Promise<void> {
    const name = this.#nicknames.pop();
    await this.#join(student, { name, identity: `${student} as ${name}` });
  }

  async #join(student: string, claim: Omit<Device, 'person' | 'token'>, returning?: boolean): Promise<void> {
    this.#phones.get(student)?.screen.disconnect();
    const screen = await this.room.join(claim.name, claim.studentId, returning);
    const device = { ...claim, person: screen.person, token: screen.token };
    this.diary.devices.push(device);
    this.#phones.set(student, { screen, device });
    await this.room.pass(500);
    this.#noteSeat(student);
  }

  async #give(file: object | string, language?: string): Promise<void> {
    expect(await this.room.give(file, { language })).toMatchObject({ ok: true });
    await this.room.pass(300);
  }

  #changeSystem(): Promise<void> {
    return this.#cue({ kind: 'act', forms: [{ system: 'last-write-wins', nodes: 3 }], overflow: 'share' });
  }

  async #cue(cue: object): Promise<void> {
    expect(await this.room.cue(cue), JSON.stringify(cue)).toMatchObject({ ok: true });
  }

  async #send(name: string, request: object): Promise<void> {
    const sent = this.#phones.get(name).screen.send('operate', { ref: newRef(), request });
    expect(await this.room.settle(sent)).toMatchObject({ ok: true });
    this.#meeting.began ??= this.room.clock.wall();
    await this.room.pass(1000);
  }

  #noteAsking(
    facts: Pick<Asking, 'kind' | 'isPrediction' | 'question' | 'choices' | 'key' | 'within'>,
  ): Asking {
    const { question, latest } = this.room.teacher;
    const { number } = question ?? latest['case'].case;
    const asking: Asking = { ...facts, number, state: 'open', meeting: null, answers: [] };
    this.diary.askings.push(asking);
    this.#voting = { asking, round: 0 };
    return asking;
  }

  #noteAllClosed(): void {
    for (const asking of this.diary.askings) if (asking.state === 'open') asking.state = 'left';
  }

  #noteSeat(name: string): void {
    const { device } = this.#phones.get(name);
    this.#meeting.there.add(device);
    if (this.#goal?.meeting !== this.#meeting) return;
    const { cluster } = this.#placeOf(name);
    const seat = { device, meeting: this.#meeting };
    this.#goal.seats.set(cluster, [...(this.#goal.seats.get(cluster) ?? []), seat]);
  }

  #placeOf(name: string): { cluster: string; node: string } {
    return this.room.classroom.stored.roster.placeOf(this.#phones.get(name).screen.person);
  }
}
