import { gunzipSync } from 'node:zlib';
import { createChance } from '../runs.ts';
import { readRecording } from '#shared/recording/read.ts';
import { FakeClock } from '../clock.ts';
import { linesOf } from '../recordings.ts';
import { RedisModel } from '../redis-model.ts';
import { Rival, type World } from './rival.ts';

const ID = '2026-01-02-abcdefgh';
const RIVALS = 3;
const STUDENTS = 3;
/** One fault follows the other, and each is a trial. */
const FAULTS = 10;
const FAULT_MAX_MS = 9000;
const CALM_MS = 15_000;

type Rivalry = {
  /** What must never be, in words; empty when all promises were kept. */
  readonly broken: readonly string[];
  readonly acknowledged: number;
  /** How often another process than before had the class. */
  readonly changes: number;
};

/** Students write to one class while the processes that share it are frozen, cut off from Redis and killed. */
async function playRivalry(seed: number): Promise<Rivalry> {
  const chance = createChance(seed);
  const clock = new FakeClock();
  const model = new RedisModel(clock);
  const [broken, shown, done] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const world: World = { clock, model, chance, id: ID, onShown: (ref) => shown.add(ref) };
  const maker = { classroom: ID, token: '- maker' };
  await model.order(maker, { verb: 'take', forMs: 1000 });
  const header = Buffer.from(`${linesOf(ID, 1)[0]}\n`);
  await model.order(maker, { verb: 'append', log: ID, place: 0, bytes: header });
  await model.order(maker, { verb: 'leave' });
  let ports = 1;
  const rivals = Array.from({ length: RIVALS }, () => new Rival(world, ports++));
  let [changes, last, isOver] = [0, '', false];

  /** As the front does: the owner has it, or whoever was asked. */
  const ownerFor = async (asked: Rival): Promise<Rival | null> => {
    const owner = await asked.owners.find(ID);
    if (owner === null) return asked;
    const there = rivals.find(({ address }) => address === owner.address) ?? null;
    if (there === null) await asked.owners.dismiss(ID, owner);
    return there;
  };
  const wait = (ms: number) => new Promise<void>((resolve) => void clock.after(ms, resolve));
  const work = async (student: number) => {
    for (let count = 0; !isOver; count++) {
      const ref = `student-${student}-${count}`;
      for (let isDone = false; !isDone && !isOver;) {
        const asked = rivals[chance(rivals.length)];
        const answer = (async () => (await (asked === undefined ? null : ownerFor(asked)))?.record(ref))();
        // Whoever is asked may be frozen, or gone.
        isDone = (await Promise.race([answer.catch(() => false), wait(1500)])) === true;
        if (isDone) done.add(ref);
        await wait(10 + chance(100));
      }
    }
  };
  const look = () => {
    const showing = rivals.filter(({ shows }) => shows);
    if (showing.length > 1) broken.add('two processes showed the class at the same time');
    const [owner] = showing;
    if (owner === undefined || owner.address === last) return;
    last = owner.address;
    changes++;
  };
  const breathe = async () => {
    do await new Promise((resolve) => setImmediate(resolve));
    while (rivals.some(({ isPacking }) => isPacking));
    look();
  };

  const working = Array.from({ length: STUDENTS }, (_, student) => work(student));
  for (let fault = 0; fault < FAULTS; fault++) {
    await clock.pass(500 + chance(3000), breathe);
    const place = chance(rivals.length);
    const struck = rivals[place] as Rival;
    const kind = chance(5);
    if (kind === 0) {
      struck.kill();
      rivals[place] = new Rival(world, ports++);
    } else {
      if (kind < 4) struck.cutOff();
      if (kind > 2) struck.freeze();
      await clock.pass(chance(FAULT_MAX_MS), breathe);
      struck.recover();
    }
  }
  await clock.pass(CALM_MS, breathe);
  const before = done.size;
  await clock.pass(2000, breathe);
  if (done.size === before) broken.add('the class did not go on when all was well again');
  isOver = true;
  await clock.pass(5000, breathe);
  await Promise.all(working);

  const found = await model.find(ID, null);
  const packed = await model.packed(ID, 0, found?.packedLength ?? 0);
  const text = (packed.length === 0 ? '' : gunzipSync(packed).toString()) + (found?.text.toString() ?? '');
  const { damage, recording } = readRecording(text);
  if (damage !== null) broken.add(`line ${damage.line} ${damage.message}`);
  const refs = (recording?.entries ?? []).map(({ ref }) => ref ?? '');
  const recorded = new Set(refs);
  if (recorded.size < refs.length) broken.add('something was recorded twice');
  if ([...done].some((ref) => !recorded.has(ref))) broken.add('something acknowledged is lost');
  if ([...shown].some((ref) => !recorded.has(ref))) broken.add('something shown is lost');
  return { broken: [...broken], acknowledged: done.size, changes };
}

/** Some of them, one after the other: what was broken names its seed. */
export async function playRivalries(from: number, count: number): Promise<Rivalry> {
  const total = { broken: [] as string[], acknowledged: 0, changes: 0 };
  for (let seed = from; seed < from + count; seed++) {
    const { broken, acknowledged, changes } = await playRivalry(seed);
    total.broken.push(...broken.map((what) => `seed ${seed}: ${what}`));
    total.acknowledged += acknowledged;
    total.changes += changes;
  }
  return total;
}
