import { loadClassCases } from '#server/classrooms/teaching/quiz/quizzes.ts';
import { readConfig } from '#server/config.ts';
import type { DiskHabits } from './disk-troubles.ts';
import { SimulatedDisk } from './disk.ts';
import { Lives } from './lives.ts';
import { chanceOf, Machine } from './machine.ts';
import { Network } from './network.ts';
import type { World } from './person.ts';
import { PresenceCheck } from './presence.ts';
import { Promises } from './promises.ts';
import { School } from './school.ts';
import { seedSecrets } from './secrets.ts';

export type Outcome = {
  readonly seed: number;
  /** The same for two runs in which the same happened. */
  readonly digest: string;
  /** The first promise that was not kept; null when all were. */
  readonly broken: string | null;
  /** The last hundred things that happened. */
  readonly notes: readonly string[];
  /** Points that the run came by, and how often. */
  readonly seen: ReadonlyMap<string, number>;
  /** How often the server ended, in whatever way. */
  readonly ends: number;
  /** Virtual milliseconds of all classes. */
  readonly classMs: number;
  readonly events: number;
};

/** How long people and faults go on, and how long after the last fault all must be well. Milliseconds. */
const TROUBLE_MS = 120_000;
const CALM_MS = 40_000;

/** Of things that take minutes or weeks, a run sees more when they take less. */
const SETTINGS = {
  UNLOAD_AFTER_MS: '20000',
  IDLE_AFTER_MS: '5000',
  RETENTION_DAYS: '9',
  MAX_CLASSROOMS: '2',
};

/** One run: a server, its machine, its people, and all that befalls them. Everything follows from the seed. */
export async function simulate(seed: number): Promise<Outcome> {
  // Loading takes real time, during which a varying amount of virtual time would pass.
  await loadClassCases();
  const machine = new Machine();
  seedSecrets(chanceOf(seed, 'secrets'));
  const network = new Network(machine, chanceOf(seed, 'network'));
  const disk = new SimulatedDisk(machine, chanceOf(seed, 'disk'), habitsOf(seed));
  const promises = new Promises(machine, disk);
  const config = readConfig(SETTINGS);
  const isWanted = () => school.people.some(({ isDone }) => !isDone);
  const lives = new Lives({ seed, machine, disk, network, promises, config, isWanted });
  const world: World = {
    machine,
    network,
    promises,
    chance: chanceOf(seed, 'people'),
    explain: (code) => lives.explain(code),
  };
  const school = new School(seed, world, lives);
  const fate = chanceOf(seed, 'run');

  lives.start();
  for (let classes = 1 + fate(2); classes > 0; classes--) {
    machine.at(fate(2000), () => void school.openClass(TROUBLE_MS - 2000));
  }
  for (let trials = 1 + fate(3); trials > 0; trials--)
    machine.at(fate(TROUBLE_MS / 4), () => void school.tryOut());
  const presence = new PresenceCheck(machine, promises);
  machine.afterEach = () => {
    checkClasses(lives, disk, promises);
    for (const { act } of lives.server?.service.registry.classrooms ?? [])
      for (const cluster of act.clusters) presence.check(cluster);
  };
  let isOver = false;
  machine.at(TROUBLE_MS, () => {
    void calm().finally(() => (isOver = true));
  });

  /** No more faults: whoever was in a class must be able to go on with it. */
  async function calm(): Promise<void> {
    school.calmDown();
    disk.troubles.habits = { ...disk.troubles.habits, syncFails: 0, fills: 0, refuses: 0, vanishes: 0 };
    await machine.wait(10_000);
    // A class whose disk failed stands until the server is started again, as documented.
    lives.calmDown();
    if (chanceOf(seed, 'outage')(2) === 0) await returnDuringOutage();
    await machine.wait(CALM_MS - 10_000);
    await school.probe();
    if (fate(4) === 0) promises.replay();
  }

  /** A last fault, which random ones rarely produce. No restart follows it, so none repairs what it leaves behind. */
  async function returnDuringOutage(): Promise<void> {
    await machine.wait(5000);
    school.dropOut(4000);
    await machine.wait(3500);
    disk.troubles.block(4000);
    await machine.wait(4000);
  }

  const deadline = TROUBLE_MS + 10 * CALM_MS;
  await machine.run(() => isOver || promises.broken !== null || machine.now > deadline);
  if (!isOver && promises.broken === null) promises.break('P8', 'the calm never came');
  return {
    seed,
    digest: machine.digest(),
    broken: promises.broken,
    notes: machine.notes,
    seen: machine.seen,
    ends: lives.ends.kill + lives.ends.power + lives.ends.stop,
    classMs: promises.rooms
      .flatMap(({ recordings }) => [...recordings.values()])
      .reduce((sum, { shownTo }) => sum + shownTo, 0),
    events: machine.events,
  };
}

/** A third of all runs has a disk that never fails, so that its excuses hide nothing. */
function habitsOf(seed: number): DiskHabits {
  const chance = chanceOf(seed, 'habits');
  const isPoor = chance(3) > 0;
  return {
    syncFails: isPoor && chance(2) === 0 ? 150 : 0,
    fills: isPoor && chance(2) === 0 ? 300 : 0,
    refuses: isPoor && chance(3) === 0 ? 60 : 0,
    vanishes: isPoor && chance(3) === 0 ? 500 : 0,
    anyOrder: chance(3) > 0,
  };
}

/** After everything that happens: nobody has two seats, no seat two people, and no class stops without a reason. */
function checkClasses({ server }: Lives, disk: SimulatedDisk, promises: Promises): void {
  for (const { id, act, stored } of server?.service.registry.classrooms ?? []) {
    const { health } = act.first.cluster.sequencer;
    if (health.kind === 'stopped' && !disk.troubles.hasLost)
      promises.break('P6', `a class stopped: ${health.message}`);
    const room = promises.rooms.find((one) => one.id === id);
    if (room?.mayHaveAbsences && stored.roster.size < stored.roster.all.length) room.hasHadAbsences = true;
    // A cluster that the instructor has ended is not reopened, so its students move to the others.
    if (room?.mayHaveEnded && act.clusters.length < stored.history.current.clusters.length)
      room.hasHadAbsences = true;
    // Once a lesson has started over, latecomers may share a node.
    if (stored.history.number > 1 || room?.hasHadAbsences) continue;
    const nodes = stored.roster.present.map((person) => JSON.stringify(stored.roster.placeOf(person)));
    if (new Set(nodes).size !== nodes.length) promises.break('P5', 'two people sit at one node');
  }
}
