import type { OperationRequest } from '#shared/sim/operation.ts';
import type { Hello, ServerPayload } from '#shared/wire/events.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { unflatten } from '#shared/wire/frame.ts';
import { drawRequest } from '#shared/workloads/load.ts';
import { findWorkload } from '#shared/workloads/index.ts';
import { nodeOf } from './engine.ts';
import { Person, type Answer } from './person.ts';

/** So long an instructor's wish may be under way, over a line that freezes and to a disk that is slow. */
const WISH_MS = 40_000;

/** A student, whose browser runs its own node from its inputs. */
export class Student extends Person {
  #token: string | null = null;
  #node: string | null = null;
  /** When it was confirmed that the seat is this student's; null before. */
  #sureSince: number | null = null;
  /** True while a request to leave is out, which may be granted without a word. */
  #isLeaving = false;
  #act = 1;
  /** Which of the act's clusters the student is in, from 1. */
  cluster = 1;
  #joinRef = this.newRef();
  #running: { readonly run: string; readonly mirror: ReturnType<typeof nodeOf> } | null = null;

  /** What a lesson wants this student to ask. */
  #card: OperationRequest | null = null;

  /** The node at which this student knows to sit. */
  get node(): string | null {
    return this.#node;
  }

  protected hello(): Hello {
    const running = this.#running;
    const resume = running && { run: running.run, inputs: running.mirror.node.inputs };
    return { wire: WIRE_VERSION, role: 'student', token: this.#token, resume };
  }

  protected connected(): void {
    if (this.#token === null) void this.#join();
  }

  protected refused(reason: string): void {
    if (reason !== 'not-allowed') return;
    if (this.#isSure) this.world.promises.break('P4', `${this.name} lost the seat at ${this.#node}`);
    this.#forget();
  }

  protected handleGone(reason: string): void {
    if (reason === 'removed') this.#forget();
    if (reason === 'blocked') this.isDone = true;
  }

  protected heard(event: string, text: string): void {
    if (event === 'part') this.#enterAct(JSON.parse(text) as ServerPayload<'part'>);
    if (event === 'seat') this.#sit(JSON.parse(text) as ServerPayload<'seat'>);
    if (event === 'frame') this.#follow(JSON.parse(text) as ServerPayload<'frame'>);
    if (event === 'question') void this.#answer(JSON.parse(text) as ServerPayload<'question'>);
    if (event === 'turn') void this.#decide(JSON.parse(text) as ServerPayload<'turn'>);
    if (event === 'case') void this.#answerCase(JSON.parse(text) as ServerPayload<'case'>);
    if (event === 'merging') void this.#propose(JSON.parse(text) as ServerPayload<'merging'>);
    if (event === 'painting') void this.#paint(JSON.parse(text) as ServerPayload<'painting'>);
    if (event === 'activity')
      this.#card = (JSON.parse(text) as ServerPayload<'activity'>).activity?.card?.request ?? null;
    if (event === 'operation') {
      const { ref, id } = JSON.parse(text) as ServerPayload<'operation'>;
      this.world.promises.named(this.room, ref, this.#act, id);
    }
  }

  async act(): Promise<void> {
    const { chance, machine } = this.world;
    if (!this.isOnline || this.#token === null) return;
    switch (chance(40)) {
      case 0:
        return this.reload();
      case 1:
        machine.saw('a second tab');
        return this.connect();
      case 2:
        return this.hangUp();
      case 3:
        return this.line?.freeze(500 + chance(30_000));
      case 4:
        if (chance(4) === 0) await this.#leave();
        return;
      case 5:
        await this.#changeIdentity(chance(100));
        return;
      default:
        await this.operate();
    }
  }

  async #changeIdentity(number: number): Promise<void> {
    if (number % 2 === 0) await this.request('rename', { name: `Name ${number}` });
    else await this.request('identify', { studentId: `${this.name}-${number}` });
  }

  operate(): Promise<Answer | null> {
    const workload = findWorkload(this.room.workload);
    if (workload === undefined) throw new Error('no such workload');
    const request = this.#card ?? drawRequest(workload, this.world.chance(2 ** 31));
    return this.retry('operate', { ref: this.newRef(), request });
  }

  async #answer({ question }: ServerPayload<'question'>): Promise<void> {
    if (question?.is !== 'open' || question.mine !== null) return;
    const choice = this.world.chance(question.choices.length);
    await this.request('answer', { question: question.number, choice });
  }

  /** Some of these nodes are not in the case. */
  async #answerCase({ case: shown }: ServerPayload<'case'>): Promise<void> {
    if (shown?.is !== 'open' || shown.mine !== null) return;
    await this.request('answer-case', { question: shown.number, answer: [`n${1 + this.world.chance(7)}`] });
  }

  async #propose({ open }: ServerPayload<'merging'>): Promise<void> {
    if (open?.mine === null) await this.request('propose', { merge: open.number, keep: ['red'] });
  }

  /** In every phase, as a page that is behind might. */
  async #paint({ painting: { picture, merge } }: ServerPayload<'painting'>): Promise<void> {
    const target = { picture: picture.number, cell: merge?.cell ?? this.world.chance(4) };
    await this.request('paint', target);
    await this.request('merge-cell', { ...target, keep: merge?.versions[0] ?? 'A p1' });
    await this.request('plan', { picture: 1, cuts: [] });
    await this.request('switch-node', { isOn: true });
    await this.request('round-request', { act: this.#act, round: 1, request: {} });
    await this.request('journey', {});
  }

  async #decide({ turn: { open, isSittingOut } }: ServerPayload<'turn'>): Promise<void> {
    const { chance } = this.world;
    // Somebody who is not sitting out may tap that button too, on a page that is behind.
    if (isSittingOut || chance(20) === 0) await this.request('rejoin', {});
    if (open === null || chance(4) === 0) return;
    await this.request('decide', {
      ref: this.newRef(),
      decision: open.id,
      option: open.options[chance(open.options.length)],
    });
  }

  /** Whether nobody can have taken the seat away, with or without a word. */
  get #isSure(): boolean {
    const { askedAway: times, hasHadAbsences } = this.room;
    // After an absence, a student may have been given a node of which they have not heard yet.
    const askedAway = hasHadAbsences
      ? Math.max(...times.values())
      : (times.get(this.#node ?? '') ?? -Infinity);
    return !this.#isLeaving && this.#sureSince !== null && this.#sureSince > askedAway + WISH_MS;
  }

  async #join(): Promise<void> {
    const { line } = this;
    const answer = await this.request('join', { ref: this.#joinRef, name: null, studentId: '' });
    if (answer?.ok === true) {
      this.#token = answer['token'] as string;
      this.#node = answer['node'] as string;
      if ((await this.request('confirm', {}))?.ok === true) this.#sureSince = this.world.machine.now;
      return;
    }
    // A line that froze may be back without the answer. Who is refused, as by a class that is full, tries again too.
    await this.world.machine.wait(1000);
    if (this.isOnline && this.line === line && this.#token === null) await this.#join();
  }

  async #leave(): Promise<void> {
    this.#isLeaving = true;
    if ((await this.request('leave', {}))?.ok !== true) return;
    this.#forget();
    this.reload();
  }

  #forget(): void {
    this.#token = null;
    this.#node = null;
    this.#sureSince = null;
    this.#isLeaving = false;
    this.#running = null;
    this.#joinRef = this.newRef();
  }

  #enterAct({ act, cluster }: ServerPayload<'part'>): void {
    if (act < this.#act) this.world.promises.break('P3', `${this.name} is back in act ${act}`);
    if (act > this.#act) this.world.machine.saw('a lesson that started over');
    this.#act = act;
    this.cluster = cluster;
  }

  #sit(seat: ServerPayload<'seat'>): void {
    const mirror = nodeOf(seat);
    this.#running = { run: seat.run, mirror };
    const { id } = mirror.node;
    if (this.#node !== null && id !== this.#node && this.room.hasHadAbsences) {
      this.world.machine.saw('another seat after an absence');
      this.#node = id;
    } else if (this.#node !== null && id !== this.#node) {
      this.world.promises.break('P4', `${this.name} sits at ${this.#node} and was given ${id}`);
    }
  }

  #follow(frame: ServerPayload<'frame'>): void {
    const running = this.#running;
    if (running === null) return;
    const { run, mirror } = running;
    if (frame.run !== run || frame.before !== mirror.node.inputs) {
      this.world.machine.saw('a browser missed a frame');
      if (frame.run !== run) this.#running = null;
      this.reload();
      return;
    }
    for (const input of unflatten(frame.inputs)) mirror.take(input);
    mirror.advance(frame.now);
    if (frame.report) void this.#report(mirror.node.inputs, mirror.digest());
  }

  async #report(inputs: number, digest: string): Promise<void> {
    const answer = await this.request('digest', { inputs, digest });
    this.world.machine.saw('a node compared');
    if (answer?.['agrees'] === false)
      this.world.promises.break('P7', `${this.name} computed another ${this.#node}`);
  }
}
