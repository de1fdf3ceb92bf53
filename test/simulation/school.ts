import { TooManyClassrooms } from '#server/registry/not-now.ts';
import type { Registry } from '#server/registry/registry.ts';
import { setupFrom } from '#server/classrooms/setup/class-setup.ts';
import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { Colleague } from './colleague.ts';
import { drawSetup } from './forms.ts';
import { Instructor } from './instructor.ts';
import type { Lives } from './lives.ts';
import { chanceOf, type Chance } from './machine.ts';
import type { World } from './person.ts';
import { Room } from './room.ts';
import { Screen } from './screen.ts';
import { glance, Stranger } from './stranger.ts';
import { Student } from './student.ts';

type Setup = ReturnType<typeof setupFrom>;

const PRESSES_MAX = 200;

/** The classes of a run, and everybody in them. */
export class School {
  readonly people: (Student | Screen)[] = [];
  readonly #world: World;
  readonly #lives: Lives;
  readonly #fate: Chance;
  #isCalm = false;

  constructor(seed: number, world: World, lives: Lives) {
    this.#world = world;
    this.#lives = lives;
    this.#fate = chanceOf(seed, 'school');
  }

  /** Opens a class, as soon as a server is up, and lets its people live until the calm. `lasts`: until then. */
  async openClass(lasts: number): Promise<void> {
    const { machine, promises } = this.#world;
    const fate = this.#fate;
    const opening = drawSetup(fate, machine.date);
    const { header } = opening;
    const made = await this.#create(opening);
    // A teacher who is told of no class opens another one.
    if (made === null) return lasts > 0 ? this.openClass(lasts - 5000) : undefined;
    const room = new Room(header, formatRoomCode(made.code));
    promises.rooms.push(room);
    this.#gather(room, made.secret, header.nodes);
    if (fate(3) === 0) machine.at(fate(lasts), () => this.#takeBreak(room));
    this.#passBy(new Stranger(room, this.#world));
  }

  #gather(room: Room, secret: string, nodes: readonly string[]): void {
    const [world, fate] = [this.#world, this.#fate];
    const short = room.id.slice(11);
    // Now and then there are more students than nodes.
    const students = Array.from({ length: 1 + fate(nodes.length + 1) }, (_, i) => {
      return new Student(`${short}-s${i}`, room, world);
    });
    const instructor = new Instructor(`${short}-teacher`, room, world, { secret, nodes });
    const wall = fate(2) === 0 ? [new Screen(`${short}-wall`, room, world)] : [];
    const colleague = fate(3) === 0 ? [new Colleague(`${short}-colleague`, room, world, secret)] : [];
    const everybody = [instructor, ...students, ...wall, ...colleague];
    this.people.push(...everybody);
    for (const person of everybody) person.connect();
    for (const person of [instructor, ...students]) this.#live(person);
  }

  /** Somebody opens a class to see what it is like, shows it to others, and forgets it. */
  async tryOut(): Promise<void> {
    const { machine } = this.#world;
    const made = await this.#create(
      setupFrom({ system: 'lease', nodes: 3 }, { cluster: 300, classroom: 1200 }, machine.date),
    );
    if (made === null) return;
    const code = formatRoomCode(made.code);
    for (let i = 0; i < 3; i++)
      machine.at(this.#fate(60_000), () => this.#isCalm || glance(code, this.#world));
  }

  /** Null when nobody hears of a class: it may be there all the same. */
  async #create({ header, classOptions }: Setup): Promise<Awaited<ReturnType<Registry['create']>> | null> {
    const { machine } = this.#world;
    while (this.#lives.server === null) await machine.wait(100);
    const { registry } = this.#lives.server.service;
    const create = async (): ReturnType<Registry['create']> => {
      const keys = await registry.create(header, { ...classOptions, overflow: 'refuse' });
      await registry.edit(header.id, ({ details }) => details.set({ asksStudentIds: true }));
      return keys;
    };
    const made = create().catch((error: unknown) => {
      if (error instanceof TooManyClassrooms) machine.saw('a class too many');
      return null;
    });
    return Promise.race([made, machine.wait(5000).then(() => null)]);
  }

  /** From now on nobody does anything but what they are asked to. */
  calmDown(): void {
    this.#isCalm = true;
    for (const room of this.#world.promises.rooms) room.breakUntil = 0;
  }

  /** Asks everybody to use the class, which must work for all of them. */
  async probe(): Promise<void> {
    for (const person of this.people) {
      if (person.isDone) continue;
      if (person instanceof Instructor) await this.#probeInstructor(person);
      else if (person instanceof Student) await this.#probeStudent(person);
    }
    this.#checkOwners();
  }

  #live(person: Student | Instructor): void {
    const { machine, chance } = this.#world;
    machine.at(100 + chance(2500), () => {
      if (person.isDone || this.#isCalm) return;
      void person.act();
      this.#live(person);
    });
  }

  #passBy(stranger: Stranger): void {
    this.#world.machine.at(this.#fate(20_000), () => {
      if (this.#isCalm) return;
      stranger.visit();
      this.#passBy(stranger);
    });
  }

  #takeBreak(room: Room): void {
    if (this.#isCalm) return;
    const { machine } = this.#world;
    machine.saw('everybody left for a while');
    room.breakUntil = machine.now + 5000 + this.#fate(70_000);
    for (const person of this.people) if (person.room === room) person.hangUp();
  }

  /** Everybody loses their connection, and tries again after so many milliseconds. */
  dropOut(ms: number): void {
    const until = this.#world.machine.now + ms;
    for (const room of this.#world.promises.rooms) room.breakUntil = Math.max(room.breakUntil, until);
    for (const person of this.people) person.hangUp();
  }

  async #probeInstructor(instructor: Instructor): Promise<void> {
    const { machine, promises } = this.#world;
    const { room } = instructor;
    for (const command of [
      { kind: 'hold', held: false } as const,
      { kind: 'pace', perMille: instructor.isInLesson ? 10_000 : 1000 } as const,
    ]) {
      const answer = await instructor.command(command);
      if (answer?.code === 'ended' && room.mayHaveEnded) return;
      if (answer?.ok !== true) promises.break('P8', `${room.id} does not go on: ${JSON.stringify(answer)}`);
    }
    for (let presses = 0; instructor.isInLesson; presses++) {
      if (presses === PRESSES_MAX) return promises.break('P8', `the lesson of ${room.id} cannot be finished`);
      await instructor.next();
      await machine.wait(500);
      if (!instructor.isInLesson) machine.saw('a lesson finished');
    }
    const before = instructor.shownTo;
    await machine.wait(2000);
    for (
      let skips = 0;
      instructor.isByHand && instructor.shownTo < before + 500 && skips < PRESSES_MAX;
      skips++
    ) {
      await instructor.skipDecisions();
      await machine.wait(600);
    }
    if (instructor.shownTo < before + 500) promises.break('P8', `time stands in ${room.id} at ${before}`);
    await instructor.mergeConflict();
    await instructor.playRound();
    await instructor.setChallenge();
    await instructor.finishForToday();
  }

  async #probeStudent(student: Student): Promise<void> {
    if (student.node === null) return;
    const answer = await student.operate();
    // A node that is down refuses, and says so.
    if (answer?.ok === true || answer?.code === 'refused') return;
    if (answer?.code === 'ended' && student.room.mayHaveEnded) return;
    this.#world.promises.break('P8', `${student.name} asks, and gets ${JSON.stringify(answer)}`);
  }

  /** Every seat that is taken has one owner, and every owner a seat. */
  #checkOwners(): void {
    const { promises } = this.#world;
    const classrooms = this.#lives.server?.service.registry.classrooms ?? [];
    const all = classrooms.flatMap(({ id, act, stored }) =>
      // A cluster that has ended may not be loaded, and the others keep their numbers.
      act.clusters.map((cluster) => {
        const { number, current } = stored.history;
        return { id, cluster, number: current.clusters.indexOf(cluster.id) + 1, act: number };
      }),
    );
    for (const { id, cluster, number, act } of all) {
      // Everybody has gone home.
      if (cluster.ended) continue;
      const owners = this.people.flatMap((person) =>
        person instanceof Student && person.room.id === id && person.cluster === number && !person.isDone
          ? (person.node ?? [])
          : [],
      );
      const mayShare = act > 1 || promises.rooms.some((room) => room.id === id && room.hasHadAbsences);
      if (!mayShare && new Set(owners).size < owners.length)
        promises.break('P5', `${id}: two people sit at one of ${owners.join()}`);
      for (const [node, seat] of Object.entries(cluster.sequencer.simulation.class.seats)) {
        const isOwned = owners.includes(node);
        if (isOwned === (seat.by === 'student')) continue;
        const owner = isOwned ? 'somebody' : 'nobody';
        promises.break('P5', `${id}: ${node} is a ${seat.by}'s, and ${owner} has its token`);
      }
    }
  }
}
