import { expect } from 'vitest';
import { StoreError } from '#server/stores/store.ts';
import { isRight } from '#shared/teaching/questions/answers.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { countAnswers } from '#shared/teaching/exercises/answer.ts';
import { predictionOf } from '#shared/teaching/questions/lesson-questions.ts';
import { ballotOfStep, withOption } from '#shared/teaching/questions/ballots.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { answerOf } from '#shared/teaching/questions/question-results.ts';
import { drawRequest } from '#shared/workloads/load.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { createChance } from '../support/runs.ts';
import { POLL } from './example.ts';
import { newRef, Screen, VirtualClass } from './virtual-class.ts';

const SIZES = [1, 5, 32];
const ACTIONS = 80;

/** The lesson and the class size of a seed. Consecutive seeds have each lesson at each size. */
export function classOfSeed(seed: number) {
  return {
    file: BUILT_IN[seed % BUILT_IN.length],
    students: SIZES[Math.floor(seed / BUILT_IN.length) % SIZES.length],
  };
}

/**
 * Gives a lesson to a class in which everybody misbehaves and the server fails, and then lets the teacher finish it with
 * Next alone. Throws if an invariant is broken. Returns the kinds of things that happened.
 */
export async function giveUnrulyLesson(
  seed: number,
  { file, students } = classOfSeed(seed),
): Promise<Set<string>> {
  const run = new UnrulyClass(await VirtualClass.open(file.id, students), file, seed);
  await run.misbehave();
  await run.finish();
  return run.seen;
}

class UnrulyClass {
  readonly seen = new Set<string>();
  readonly #room: VirtualClass;
  readonly #lesson;
  readonly #chance;
  /** By student and question number: the latest vote that was sent, and whether it was acknowledged. */
  readonly #votes = new Map<Screen, Map<number, { choice: number; isStored: boolean }>>();
  /** Acts in which somebody has sent something that is not in the script. */
  readonly #disturbed = new Set<number>();
  readonly #failures: unknown[] = [];
  /** In some classes nobody interferes with the clusters, so that their runs must equal the script. */
  readonly #interferes: boolean;
  #endTrouble = () => undefined;

  constructor(room: VirtualClass, file, seed: number) {
    this.#room = room;
    this.#lesson = parseLesson(file);
    this.#chance = createChance(seed);
    this.#interferes = this.#chance(3) > 0;
    for (const student of room.students) student.obeys = this.#chance(2) > 0;
  }

  async misbehave(): Promise<void> {
    // At the highest pace more of the lesson is reached in the same number of actions.
    if (this.#chance(4) > 0) await this.#hurry();
    const actions = Object.entries(this.#actions()).flatMap(([name, [weight, act]]) =>
      Array(weight).fill({ name, act }),
    );
    for (let i = 0; i < ACTIONS; i++) {
      const { name, act } = this.#pick(actions);
      if ((await act()) !== false) this.seen.add(name);
      await this.#room.pass(this.#pick([0, 0, 0, 50, 100, 300]));
      if (this.#chance(4) === 0) this.#endTrouble();
      if (i === ACTIONS / 2) await this.#compareWithFreshScreens();
    }
  }

  async finish(): Promise<void> {
    const room = this.#room;
    await this.#calmDown();
    if (room.teacher.slide === null) expect(await room.give(this.#lesson.id)).toEqual({ ok: true });
    await this.#hurry();
    for (const student of room.students) {
      student.obeys = true;
      if (!student.connection.open) student.connect(room.classroom);
      this.#fire(student.playCard());
      this.#fire(student.playTurn());
    }
    for (let presses = 0; room.teacher.notes.next.does !== 'end'; presses++) {
      expect(presses, 'the lesson can be finished').toBeLessThan(60);
      await room.until(() => ['slide', 'resume', 'end'].includes(room.teacher.notes.next.does));
      for (const student of room.students) if (student.question?.is === 'open') this.#vote(student);
      await room.pass(0);
      if (room.teacher.slide.fork?.at === 'end' && this.#chance(2) === 0) await this.#troubleInBranch();
      expect(await room.press('next')).toEqual({ ok: true });
    }
    await this.#compareWithFreshScreens();
    await this.#checkGrades();
    this.#checkExercises();
    expect(this.#failures).toEqual([]);
    // A full disk is worth an error in the log, and nothing else is.
    expect(room.errors.filter((line) => !JSON.stringify(line).includes('the disk is full'))).toEqual([]);
  }

  /** Few classes get as far as a fork while they misbehave. */
  async #troubleInBranch(): Promise<void> {
    const room = this.#room;
    this.#playBranch();
    await this.#calmDown();
    const { index, fork } = room.teacher.slide;
    await this.#restart('kill');
    await room.pass(300);
    expect(room.teacher.slide).toMatchObject({ index, fork: { option: fork.option } });
  }

  #actions(): Record<string, [weight: number, act: () => unknown]> {
    const room = this.#room;
    const student = (act: (one: Screen) => unknown) => () => {
      const awake = room.students.filter(({ connection }) => connection.open);
      return awake.length > 0 && act(this.#pick(awake));
    };
    const holders = () =>
      room.students.filter(({ connection, activity }) => connection.open && activity?.card != null);
    const cue = (given) => this.#twice(() => room.teacher.send('cue', { ref: newRef(), cue: given }));
    const press = (move: string) => () => {
      const { slide, notes } = room.teacher;
      return slide !== null && cue({ kind: 'slide', move, act: notes.act, from: slide.index });
    };
    const command = (given) =>
      this.#twice(() => room.teacher.send('everywhere', { ref: newRef(), command: given }));
    const node = () => this.#pick(room.classroom.act.first.cluster.sequencer.simulation.header.nodes);
    const interfere = (act: () => unknown) => () => {
      if (!this.#interferes) return false;
      const { number } = room.classroom.stored.history;
      // A queued act may begin before the command arrives.
      this.#disturbed.add(number).add(number + 1);
      return act();
    };
    const deciders = () =>
      room.students.filter(({ connection, turn }) => connection.open && turn?.open != null);
    const rarely = (act: () => unknown) => () => this.#chance(3) === 0 && act();
    const byHand = {
      decide: [30, () => deciders().length > 0 && this.#decide(this.#pick(deciders()))],
      'decide what is not open': [3, student((one) => this.#fire(one.decide('sell', 'serve/1/0')))],
      think: [20, () => room.pass(this.#pick([500, 1000, 1000, 8000]))],
      rejoin: [3, student((one) => this.#fire(one.send('rejoin', {})))],
      'time limit': [2, () => cue({ kind: 'decision-limit', seconds: this.#pick([5, 60, null]) })],
      'skip decisions': [2, () => cue({ kind: 'skip-decisions' })],
    };
    return {
      ...(planOf(this.#lesson).isByHand ? byHand : {}),
      ...(this.#lesson.slides?.some(({ kind }) => kind === 'fork')
        ? { 'play a branch': [6, () => this.#playBranch()] }
        : {}),
      vote: [25, student((one) => one.question !== null && this.#vote(one))],
      'tap a card': [15, () => holders().length > 0 && this.#twice(this.#tapOf(this.#pick(holders())))],
      'send a card’s request under another ID': [
        3,
        interfere(() => holders().some((one) => this.#operate(one, one.activity.card.request))),
      ],
      'tap anything': [6, interfere(student((one) => this.#operate(one, this.#anyRequest())))],
      sleep: [4, student((one) => one.disconnect())],
      wake: [
        6,
        () => room.students.find(({ connection }) => !connection.open)?.connect(room.classroom) !== undefined,
      ],
      leave: [1, student((one) => this.#leave(one))],
      arrive: [2, () => this.#arrive()],
      next: [28, press('next')],
      back: [3, press('back')],
      'skip cards': [4, press('skip-cards')],
      'vote again': [3, press('vote-again')],
      restart: [1, rarely(press('restart'))],
      'free play': [1, rarely(press('free-play'))],
      'another lesson': [
        1,
        rarely(() => this.#fire(room.classroom.instructorActions.startLesson(this.#lesson, newRef()))),
      ],
      poll: [2, () => cue({ kind: 'ask', question: POLL })],
      'question bar': [4, () => cue({ kind: this.#pick(['close', 'reveal', 'again', 'grade', 'dismiss']) })],
      'next from an outdated console': [
        1,
        () =>
          cue({
            kind: 'slide',
            move: 'next',
            act: room.classroom.stored.history.number,
            from: this.#chance(6),
          }),
      ],
      pause: [2, () => command({ kind: 'hold', held: this.#chance(2) === 0 })],
      pace: [1, () => command({ kind: 'pace', perMille: this.#pick([500, 1000, 10_000]) })],
      fault: [2, interfere(() => command(this.#anyFault(node())))],
      stall: [2, () => this.#stall()],
      'full disk': [1, () => this.#fillDisk()],
      kill: [2, () => this.#restart('kill')],
      stop: [1, () => this.#restart('stop')],
    };
  }

  /** Any option or one that does not exist, on whatever slide the wall shows. */
  #playBranch(): boolean {
    const { teacher } = this.#room;
    if (teacher.slide === null) return false;
    const cue = {
      kind: 'slide',
      move: 'next',
      act: teacher.notes.act,
      from: teacher.slide.index,
      branch: this.#chance(4),
    };
    return this.#twice(() => teacher.send('cue', { ref: newRef(), cue }));
  }

  #tapOf(student: Screen) {
    const { ref, request } = student.activity.card;
    return () => student.send('operate', { ref, request });
  }

  /** Any option or none that exists, and sometimes a second thought at once. */
  #decide(student: Screen): true {
    const { id, options } = student.turn.open;
    return this.#twice(() => student.decide(this.#pick([...options, ...options, 'shrug']), id));
  }

  #anyRequest() {
    return drawRequest(
      this.#room.classroom.act.first.cluster.sequencer.simulation.plan.workload,
      this.#chance(2 ** 31),
    );
  }

  #anyFault(node: string) {
    return this.#pick([
      { kind: 'isolate', node },
      { kind: 'heal', between: null },
      { kind: 'crash', node, disk: 'kept' },
      { kind: 'restart', node },
      { kind: 'pause', node },
      { kind: 'resume', node },
    ]);
  }

  #operate(student: Screen, request): boolean {
    return request !== null && this.#twice(() => student.send('operate', { ref: newRef(), request }));
  }

  #vote(student: Screen): void {
    const { number, span, choices } = student.question;
    const answers = countAnswers(student.activity?.exercise?.sizes ?? [choices.length]);
    const guess =
      span === null ? this.#chance(answers + 1) : span.min + this.#chance(span.max - span.min + 1);
    const choice = this.#chance(2) === 0 ? Math.round(this.#lesson.expected ?? 0) : guess;
    const votes = this.#votes.get(student) ?? new Map();
    this.#votes.set(student, votes);
    const [before, vote] = [votes.get(number), { choice, isStored: false }];
    votes.set(number, vote);
    const answered = student.send('answer', { question: number, choice }).then(({ ok }) => {
      vote.isStored = ok;
      if (!ok && votes.get(number) === vote) votes.set(number, before);
    });
    this.#fire(answered);
  }

  #leave(student: Screen): void {
    this.#room.students.splice(this.#room.students.indexOf(student), 1);
    this.#fire(student.send('leave', {}).finally(() => student.disconnect()));
  }

  #arrive(): void {
    const room = this.#room;
    const student = new Screen('student').connect(room.classroom);
    student.obeys = true;
    const joined = student.send('join', { ref: newRef(), name: null }).then(async ({ ok }) => {
      if (ok && (await student.send('confirm', {})).ok && student.classroom === room.classroom)
        room.students.push(student);
    });
    // Whoever got no seat closes the page.
    this.#fire(joined.finally(() => room.students.includes(student) || student.disconnect()));
  }

  #stall(): void {
    this.#endTrouble();
    const { medium } = this.#room;
    medium.stall = new Promise((resolve) => {
      this.#endTrouble = () => {
        medium.stall = null;
        resolve();
      };
    });
  }

  #fillDisk(): void {
    this.#endTrouble();
    this.#room.medium.isFull = true;
    this.#endTrouble = () => void (this.#room.medium.isFull = false);
  }

  async #restart(how: 'kill' | 'stop'): Promise<void> {
    if (how === 'stop') this.#endTrouble();
    await this.#room.restart(how);
  }

  #hurry() {
    const command = { kind: 'pace', perMille: 10_000 };
    return this.#room.settle(this.#room.teacher.send('everywhere', { ref: newRef(), command }));
  }

  async #calmDown(): Promise<void> {
    const room = this.#room;
    this.#endTrouble();
    await room.pass(300);
    await room.until(() =>
      room.classroom.act.clusters.every(({ sequencer }) => sequencer.health.kind === 'well'),
    );
  }

  /** Once things are quiet, what a browser holds equals what a freshly loaded page is sent. */
  async #compareWithFreshScreens(): Promise<void> {
    const room = this.#room;
    await this.#calmDown();
    const { clusters } = room.classroom.act;
    const held = clusters.filter(({ sequencer }) => !sequencer.simulation.class.held);
    await room.settle(
      Promise.all(held.map((cluster) => cluster.submit({ kind: 'hold', held: true }, newRef(), false))),
    );
    await room.pass(600);
    const screens = [room.teacher, room.wall, ...room.students.filter(({ connection }) => connection.open)];
    const viewOf = ({ latest }: Screen) =>
      ['question', 'activity', 'slide', 'part', 'turn', 'moves'].map((event) => latest[event]);
    const before = screens.map(viewOf);
    expect(screens.map((screen) => viewOf(room.reload(screen)))).toEqual(before);
    await room.settle(
      Promise.all(held.map((cluster) => cluster.submit({ kind: 'hold', held: false }, newRef(), false))),
    );
  }

  #checkExercises(): void {
    const { history, questions } = this.#room.classroom.stored;
    for (const [index, asked] of questions.current.asked.entries()) {
      if (asked.exercise === undefined || asked.role.act !== history.number) continue;
      expect(asked.is).toBe(asked.exercise.rightVotes === null ? 'revealed' : 'graded');
      for (const student of this.#room.students) {
        const sent = this.#votes.get(student)?.get(index + 1);
        if (sent?.isStored)
          expect(answerOf(asked, student.person), 'an acknowledged answer counts').toBe(sent.choice);
      }
    }
  }

  async #checkGrades(): Promise<void> {
    const room = this.#room;
    const lesson = this.#lesson;
    const { history, questions } = room.classroom.stored;
    const index = questions.current.asked.findLastIndex(({ role }) => role?.kind === 'prediction');
    const past = room.students.map((student) =>
      room.pastQuestions(student).find(({ number }) => number === index + 1),
    );
    expect(past.map(({ why }) => why)).toEqual(past.map(() => lesson.words.explains));
    if (lesson.goal !== undefined) return;

    const question = predictionOf(lesson);
    for (const [i, student] of room.students.entries()) {
      const mine = past[i].mine.findLast((answer) => answer !== null) ?? null;
      const sent = this.#votes.get(student)?.get(index + 1);
      if (sent?.isStored) expect(mine, 'an acknowledged vote counts').toBe(sent.choice);
      const right = mine === null ? null : isRight(question, mine, past[i].found ?? lesson.expected);
      expect(past[i].isRight, 'every voter is graded by the expected answer').toBe(right);
      if (question.number !== undefined) expect(isRight(question, lesson.expected, past[i].found)).toBe(true);
      if (mine !== null) this.seen.add(right ? 'a right answer' : 'a wrong answer');
    }

    const { changed } = questions.current.asked[index];
    if (changed.length > 0) this.seen.add('an outcome that was changed');
    if (this.#disturbed.has(history.number)) return;
    expect(changed).toEqual([]);
    const plan = planOf(lesson);
    const sorted = (entries) => entries.map(({ at, command }) => JSON.stringify([at, command])).toSorted();
    const played = () =>
      room
        .commands()
        .map((entries) => entries.filter(({ ref, command }) => ref !== null && command['kind'] !== 'hold'));
    await room.until(
      () =>
        room.students.every(({ activity }) => !activity.isPaused) &&
        room.classroom.act.clusters.every(({ sequencer }) => sequencer.simulation.now >= lesson.script.until),
    );
    for (const entries of played()) {
      // Whatever a team has voted for, all requests of that round carry it.
      const steps = plan.steps.map((step, i) => {
        const ballot = ballotOfStep(plan, i);
        if (ballot === null) return step;
        const first = entries.find(
          ({ at, command }) => at >= plan.slides[ballot.slide].until && 'operation' in command,
        );
        const value = first.command['operation'].options[ballot.option];
        expect(ballot.values).toContain(value);
        return { ...step, command: withOption(step.command, ballot.option, value) };
      });
      expect(sorted(entries)).toEqual(sorted(steps));
    }
    this.seen.add('an undisturbed run');
  }

  /** A double click. */
  #twice(send: () => Promise<unknown>): true {
    this.#fire(send());
    if (this.#chance(3) === 0) this.#fire(send());
    return true;
  }

  /** Nobody waits for an answer. The dispatcher turns a StoreError into a refusal; anything else is a bug. */
  #fire(request: Promise<unknown>): void {
    request.catch((error) => error instanceof StoreError || this.#failures.push(error));
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#chance(list.length)];
  }
}
