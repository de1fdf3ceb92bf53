import { phrase, questionOf } from '#shared/teaching/guidance/wording.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ClientPayload, Hello, ServerPayload } from '#shared/wire/events.ts';
import type { InstructorCommand, PeopleAction } from '#shared/wire/watch.ts';
import { commandsAmong } from '../support/runs.ts';
import { pick } from './machine.ts';
import type { Answer, World } from './person.ts';
import type { Room } from './room.ts';
import { Screen } from './screen.ts';
import { findSystem } from '#shared/systems/index.ts';

const QUESTION = { text: 'What will n1 say?', choices: [{ text: 'Red' }, { text: 'Nothing' }] };
const GUIDE_QUESTION = questionOf(
  [phrase('ask.writes')],
  [
    phrase('choice.only', { side: 'A' }),
    phrase('choice.only', { side: 'B' }),
    phrase('choice.both'),
    phrase('choice.neither'),
  ],
  { kind: 'writes' },
);

/** One a second, for longer than a class waits for its copies to agree. */
const REVEAL_TRIES = 35;

/** What the whole classroom follows. It stays with one cluster: whoever finds no free node is refused. */
const CUES: readonly ClientPayload<'cue'>['cue'][] = [
  { kind: 'ask', question: QUESTION },
  { kind: 'ask', question: GUIDE_QUESTION },
  { kind: 'ask-case', skill: 'who-can-write', level: 1 },
  { kind: 'ask', question: { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] }, key: 1 },
  { kind: 'ask-again', question: 1 },
  { kind: 'again' },
  { kind: 'close' },
  { kind: 'reveal' },
  { kind: 'grade' },
  { kind: 'dismiss' },
  { kind: 'overflow', overflow: 'refuse' },
  { kind: 'wall', clusters: [] },
];

/** The instructor: cuts, heals, holds, sends people away, and sometimes loses the line while doing so. */
export class Instructor extends Screen {
  readonly #nodes: readonly string[];
  #secret: string;
  #hasStarted = false;
  #slide: ServerPayload<'slide'> = { slide: null, notes: null };
  #canvas: CanvasView | null = null;

  constructor(
    name: string,
    room: Room,
    world: World,
    { secret, nodes }: { secret: string; nodes: readonly string[] },
  ) {
    super(name, room, world);
    this.#secret = secret;
    this.#nodes = nodes;
  }

  protected override get simulations(): boolean {
    return false;
  }

  protected override hello(): Hello {
    return { wire: WIRE_VERSION, role: 'instructor', secret: this.#secret };
  }

  protected override refused(reason: string): void {
    if (reason === 'not-allowed') this.world.promises.break('P4', 'the instructor is locked out');
  }

  /** Students make their nodes' decisions, and time waits for them. */
  isByHand = false;

  protected override heard(event: string, text: string): void {
    super.heard(event, text);
    if (event === 'slide') this.#slide = JSON.parse(text) as ServerPayload<'slide'>;
    if (event === 'canvas') this.#canvas = (JSON.parse(text) as ServerPayload<'canvas'>).canvas;
    if (event === 'deciding') this.isByHand = true;
  }

  command(command: InstructorCommand): Promise<Answer | null> {
    return this.retry('command', { ref: this.newRef(), command });
  }

  get shownTo(): number {
    return this.recorded.shownTo;
  }

  /** Whether the console shows a lesson that has not reached its last slide. */
  get isInLesson(): boolean {
    const { notes } = this.#slide;
    return notes !== null && notes.next.does !== 'end';
  }

  /** Has every node write at once and, if that leaves a conflict, lets the class merge it. */
  async mergeConflict(): Promise<void> {
    if (findSystem(this.room.system)?.canMerge !== true || this.#slide.slide !== null) return;
    const { machine } = this.world;
    const key = 'contested';
    await this.command({ kind: 'heal', between: null });
    await this.command({ kind: 'hold', held: true });
    for (const [i, node] of this.#nodes.entries())
      await this.command({
        kind: 'operate',
        node,
        operation: { kind: 'write', key, value: i % 2 === 0 ? 'red' : 'blue' },
      });
    await this.command({ kind: 'hold', held: false });
    await machine.wait(3000);
    await this.request('cue', {
      ref: this.newRef(),
      cue: { kind: 'start-merge', cluster: this.room.id, key },
    });
    await machine.wait(1000);
    await this.request('cue', { ref: this.newRef(), cue: { kind: 'end-merge', merge: 1, write: 'class' } });
  }

  /** Leads one round of the canvas, from the prediction to the comparison. */
  async playRound(): Promise<void> {
    if (this.#canvas === null) return;
    const move = async (name: CanvasCue['move']): Promise<boolean> => {
      const cue = { kind: 'canvas', move: name, picture: this.#canvas.picture.number } as const;
      const answer = await this.request('cue', { ref: this.newRef(), cue });
      await this.world.machine.wait(1000);
      return answer?.ok === true;
    };
    await move('predict');
    await this.command({ kind: 'isolate', node: this.#nodes[0] });
    await this.world.machine.wait(1000);
    await this.command({ kind: 'heal', between: null });
    for (let tries = 0; tries < REVEAL_TRIES; tries++) if (await move('reveal')) break;
    await move('compare');
  }

  async setChallenge(): Promise<void> {
    const setup = { challenge: 'counter' as const, cutOff: [] };
    await this.request('cue', { ref: this.newRef(), cue: { kind: 'challenge', setup } });
  }

  /** Has the wall say that the class is saved. */
  async finishForToday(): Promise<void> {
    await this.request('cue', { ref: this.newRef(), cue: { kind: 'saved-notice', shown: true } });
  }

  async skipDecisions(): Promise<void> {
    await this.request('cue', { ref: this.newRef(), cue: { kind: 'skip-decisions' } });
  }

  /** The presenter view's large button. */
  async next(): Promise<void> {
    const { slide, notes } = this.#slide;
    if (slide === null || notes === null) return;
    const move = notes.next.does === 'skip-cards' ? 'skip-cards' : 'next';
    await this.request('cue', {
      ref: this.newRef(),
      cue: { kind: 'slide', move, act: notes.act, from: slide.index },
    });
  }

  async act(): Promise<void> {
    const { chance } = this.world;
    if (!this.isOnline) return;
    // Most classes go fast: more happens between two ends of the server.
    const act = this.#hasStarted ? chance(25) : 1;
    this.#hasStarted = true;
    switch (act) {
      case 0:
        return this.#hold();
      case 1:
        await this.command({ kind: 'pace', perMille: pick([200, 1000, 10_000, 10_000, 10_000], chance) });
        return;
      case 2:
        await this.command({ kind: 'policy', onLoss: pick(['keep', 'pause', 'crash'] as const, chance) });
        return;
      case 3:
        return this.#moveSomebody();
      case 4:
        await this.request('bots', { load: pick(['off', 'slow', 'busy'] as const, chance) });
        return;
      case 5:
        return this.line?.freeze(500 + chance(30_000));
      case 6:
        return this.hangUp();
      case 7:
        return this.#rotate();
      case 8:
        await this.command({ kind: 'lock', locked: chance(4) === 0 });
        return;
      case 9:
        if (chance(10) === 0) await this.#end();
        return;
      case 10:
      case 11:
      case 12:
        await this.command({ kind: 'heal', between: null });
        return;
      case 13:
      case 14:
        return this.#lead();
      default:
        await this.command(commandsAmong(this.#nodes, chance));
    }
  }

  async #hold(): Promise<void> {
    const { chance } = this.world;
    await this.command({ kind: 'hold', held: true });
    if (chance(2) === 0) await this.request('step', { by: pick(['event', 'frame'] as const, chance) });
    if (chance(2) === 0) await this.request('show', { at: chance(this.shownTo + 1) });
    await this.command({ kind: 'hold', held: false });
  }

  /** What concerns the classroom above its cluster. */
  async #lead(): Promise<void> {
    const { chance } = this.world;
    const command = { kind: 'heal', between: null } as const;
    await this.request('everywhere', { ref: this.newRef(), command });
    await this.request('ping', {});
    // A clicker is pressed although no slides are on the wall.
    await this.request('turn-page', { item: 'slides', page: 2 });
    await this.request('show-earlier', { position: chance(2) === 0 ? null : { entry: 1, step: 0 } });
    await (chance(2) === 0 ? this.request('look', { cluster: null }) : this.request('resync', {}));
    // As buttons offer it, but also when it is not its turn.
    if (this.#slide.notes !== null && chance(3) !== 0) return this.next();
    await this.request('cue', { ref: this.newRef(), cue: pick(CUES, chance) });
  }

  async #moveSomebody(): Promise<void> {
    const { chance } = this.world;
    const node = pick(this.#nodes, chance);
    const action = pick<PeopleAction>(
      [
        { kind: 'names', shown: chance(2) === 0 },
        { kind: 'rename', node, name: `Name ${chance(100)}` },
        { kind: 'remove', node },
        { kind: 'remove', node },
        { kind: 'block', node },
      ],
      chance,
    );
    if (action.kind === 'remove' || action.kind === 'block') {
      this.room.askedAway.set(node, this.world.machine.now);
    }
    await this.request('people', action);
  }

  async #rotate(): Promise<void> {
    this.room.hasNewSecret = true;
    const answer = await this.request('rotate', {});
    if (answer?.ok === true) this.#secret = answer['secret'] as string;
  }

  async #end(): Promise<void> {
    this.room.mayHaveEnded = true;
    await this.command({ kind: 'end' });
  }
}
