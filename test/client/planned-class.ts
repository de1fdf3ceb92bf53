import { cleanup, render, screen } from '@testing-library/svelte';
import { expect } from 'vitest';
import { openingOfPlan } from '#client/src/features/lesson-picker/plan-opening.ts';
import { requestToContinue } from '#client/src/features/own-classes/go-to-console.ts';
import { fetchProgress } from '#client/src/net/progress.ts';
import { storeTeachingPlan } from '#client/src/net/teaching-plan.ts';
import { followRequest } from '#client/src/pages/console/state/follow-request.ts';
import NextMeeting from '#client/src/pages/class/overview/NextMeeting.svelte';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { SoloTab } from '../solo/solo-tab.ts';
import { InterruptedClass } from './interrupted-class.ts';

const STEP_MS = 300;
/** The time that a class gets to act in a phase of a round. */
const PHASE_MS = { 'warm-up': 1500, paint: 6000 };

function nameOf(interlude, shownCase, question): string | undefined {
  if (interlude !== undefined) return interlude.title ?? interlude.kind;
  return (
    shownCase?.practiceCase.skill ?? (question?.text.startsWith('Question ') ? question.text : undefined)
  );
}

/** A class that follows a stored plan on the real service, and its teacher, who has only a clicker. */
export class PlannedClass {
  readonly taught: InterruptedClass;
  #isQuiet = false;
  #actedIn = '';

  private constructor(taught: InterruptedClass) {
    this.taught = taught;
  }

  static async open(plan: TeachingPlan): Promise<PlannedClass> {
    const { part, item } = openingOfPlan(plan);
    const opening = part.kind === 'setup' ? setupForm(setupOf(part.setup), 0) : { lesson: part['lesson'] };
    const planned = new PlannedClass(await InterruptedClass.open(opening));
    await planned.store(plan, { item });
    return planned;
  }

  get room() {
    return this.taught.room;
  }

  get classroom() {
    return this.taught.classroom;
  }

  get button() {
    return this.taught.activity?.buttons.main;
  }

  /** A name for what the wall shows: see `wallTextOf`. */
  get onWall(): string {
    const { summary, shownCase, poll, slide, setup, phase, roundMode } = this.taught.wall.classroom;
    const round = roundMode === 'canvas' && phase === 'compare' ? 'compare' : setup;
    return nameOf(summary.interlude, shownCase, poll) ?? slide?.lesson.id ?? round;
  }

  /** Like `onWall`, but every round has the name `round`. */
  get onPhones(): string[] {
    return this.room.tab.phones.map(
      ({ latest }) =>
        nameOf(latest.part.interlude, latest.case?.case, latest.question.question) ??
        latest.activity.activity?.lesson.id ??
        'round',
    );
  }

  /** No student does anything meanwhile. */
  async quietly<T>(work: () => Promise<T>): Promise<T> {
    this.#isQuiet = true;
    return work().finally(() => (this.#isQuiet = false));
  }

  async store(plan: TeachingPlan, options = {}): Promise<void> {
    const { code, secret } = this.room.tab.keys;
    await this.settle(storeTeachingPlan(code, secret, plan, options));
  }

  /** The students tap their cards and answer meanwhile. */
  async pass(ms = 2 * STEP_MS): Promise<void> {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      if (!this.#isQuiet) this.room.tab.act(0);
      await this.room.pass(STEP_MS, STEP_MS);
    }
  }

  async settle<T>(request: Promise<T>): Promise<T> {
    const result = await this.room.settle(request);
    await this.#untilReady();
    return result;
  }

  /** Presses the clicker, and waits until the console and the wall have the result. */
  async press(): Promise<void> {
    await this.#untilReady();
    this.taught.activity.clicker.next();
    await this.#untilReady();
  }

  /** Presses the clicker's key for Back. */
  async back(): Promise<void> {
    await this.#untilReady();
    this.taught.activity.clicker.back();
    await this.#untilReady();
  }

  /** Lets the class act and answer, and then presses the large button. */
  async takeStep(): Promise<void> {
    const { summary, phase } = this.classroom;
    if (this.#actedIn !== `${summary.act} ${phase}`) await this.pass(PHASE_MS[phase] ?? 0);
    this.#actedIn = `${summary.act} ${phase}`;
    await this.press();
  }

  /** Presses the large button until its label matches, or else until it offers what the plan has next. */
  async playToEnd(end?: RegExp): Promise<void> {
    let waitedIn = '';
    const isAtEnd = () => (end ? end.test(this.button.label) : this.button.isOnward === true);
    await this.#untilReady();
    const positions: string[] = [];
    while (!isAtEnd()) {
      const position = `${this.taught.activity.position} ${this.button.label}`;
      positions.push(position);
      expect(positions.filter((earlier) => earlier === position).length, `stuck at ${position}`).toBeLessThan(
        60,
      );
      const { summary, phase } = this.classroom;
      if (waitedIn === `${summary.act} ${phase}`) await this.press();
      else await this.pass(PHASE_MS[phase] ?? 0);
      waitedIn = `${summary.act} ${phase}`;
    }
  }

  /** Starts another server on what this one has stored. */
  async restart(laterMs = 0): Promise<void> {
    const { network, tab } = this.room;
    expect(tab.errors).toEqual([]);
    network.tab = await SoloTab.open({}, tab.chunks, { date: tab.clock.wall() + laterMs, isRehearsal: true });
    for (const line of network.lines) line.moveTo(network.tab);
    await this.#untilReady();
  }

  /** Presses Continue on the class's page. */
  async continue(): Promise<void> {
    await this.settle(followRequest(this.classroom, requestToContinue(await this.progress())));
  }

  progress() {
    const { code, secret } = this.room.tab.keys;
    return this.room.settle(fetchProgress(code, secret));
  }

  /** What the class's page says beside each row. Empty once the plan is over. */
  async statesOnPage(): Promise<string[]> {
    render(NextMeeting, { code: this.room.tab.keys.code, progress: await this.progress() });
    const states = [...screen.getByRole('region').querySelectorAll('ol .minutes')].map((state) =>
      state.textContent.trim(),
    );
    cleanup();
    return states;
  }

  async #untilReady(): Promise<void> {
    const { cues, plan, sequence, connection } = this.classroom;
    const isWaiting = () =>
      cues.isAnyPending ||
      plan.isAnyPending ||
      sequence.isAnyPending ||
      connection.status.kind !== 'online' ||
      this.button === undefined;
    do await this.pass();
    while (isWaiting());
  }
}
