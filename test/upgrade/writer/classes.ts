import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { unpackFixtures } from '../../support/fixture-files.ts';
import { startRedisIn } from '../../support/redis-process.ts';
import { envSettingDate } from '../../support/set-date.ts';
import { recordingsIn } from '../class-export.ts';
import { get, Instructor, openRoom, Student, type Room } from '../client.ts';
import { fixturesOf, readJson } from '../fixtures.ts';
import { dumpRedis, restoreRedis } from '../redis-dump.ts';
import type { Release } from './release.ts';

/** A class that an earlier release stored, the server's date when it meets again, and who comes back. */
type Continuation = { version: string; name: string; date: number; returning: string[] };

/** A class that is played up to some point, where its server gets a signal. It has either `form` or `continues`. */
export type Scenario = {
  form?: object;
  continues?: Continuation;
  signal: 'SIGTERM' | 'SIGKILL';
  /** Whatever it returns is added to `class.json`. */
  play(instructor: Instructor, students: Student[], url: string, room: Room): Promise<object | void>;
};

const NAMES = ['Ada', 'Grace', 'Zoë', 'Radia', 'Frances', 'Hedy', 'Lynn'];

const earlierFixture = ({ version, name }: Continuation, store: 'folder' | 'redis') =>
  path.join(fixturesOf(version), store, name);

async function openClass(release: Release, env: object, form: object) {
  const { url, stop } = await release.startServer(env);
  const room = await openRoom(url, form);
  const instructor = new Instructor(url, room);
  const students: Student[] = [];
  for (const name of NAMES) students.push(await new Student(url, room.code).join(name));
  return { url, stop, room, instructor, students };
}

/** The store that `env` names must already hold the class. */
async function reopenClass(release: Release, env: object, continues: Continuation) {
  const saved = readJson(earlierFixture(continues, 'REDIS_URL' in env ? 'redis' : 'folder'), 'class.json');
  const { url, stop } = await release.startServer({ ...env, ...envSettingDate(continues.date) });
  const room = { code: saved.code, id: saved.id, secret: saved.secret };
  await get(`${url}/api/classrooms/${room.code}`, room.secret);
  const instructor = new Instructor(url, room);
  const students: Student[] = saved.students
    .filter(({ name }) => continues.returning.includes(name))
    .map(({ token }) => new Student(url, room.code, token));
  for (const student of students) await student.waitFor('seat');
  return { url, stop, room, instructor, students };
}

/** Plays a scenario, stops the server, and returns what everybody saw last. */
async function interrupt(
  release: Release,
  { form, continues, play, signal }: Scenario,
  env: object,
  beforeStop?: (url: string, room: Room) => Promise<void>,
) {
  const { url, stop, room, instructor, students } = continues
    ? await reopenClass(release, env, continues)
    : await openClass(release, env, form);
  const extras = await play(instructor, students, url, room);
  // The instructor's summary of the classroom arrives at most four times a second.
  await sleep(500);
  const hasEnded = 'ending' in instructor.latest;
  if (!hasEnded && [instructor, ...students].some(({ socket }) => socket.disconnected))
    throw new Error('a client lost its connection, so what it saw last is out of date');
  const { classroom, lesson, question, slide, deciding, merge } = instructor.latest;
  const read = async (route: string) =>
    (await get(`${url}/api/classrooms/${room.code}/${route}`, room.secret)).json();
  const saved = {
    ...room,
    ...extras,
    stoppedBy: signal,
    instructor: {
      classroom,
      lesson: lesson?.lesson ?? null,
      question: question?.question ?? null,
      slide: slide?.slide,
      deciding,
      merge: merge?.merge,
      canvas: instructor.latest['canvas']?.canvas,
      plot: instructor.latest['challenge-plot']?.plot,
    },
    questions: (await read('questions')).questions,
    // Version 0.2.0 has neither slides nor a gradebook.
    gradebook: slide === undefined ? undefined : await read('gradebook'),
    students: students.map(({ token, latest }) => {
      const { seat, part, question, turn, moves, merging, activity, painting } = latest;
      const vote = question?.question?.mine ?? null;
      return {
        token,
        name: (latest['class'] ?? seat.class).name,
        part,
        vote,
        decision: turn?.turn.open,
        rounds: moves?.rounds,
        merging: merging?.open,
        exercise: activity?.activity?.exercise,
        painting: painting?.painting,
      };
    }),
  };
  await beforeStop?.(url, room);
  await stop(signal);
  for (const client of [instructor, ...students]) client.close();
  return saved;
}

async function writeToFolder(release: Release, name: string, scenario: Scenario): Promise<void> {
  const data = release.scratchFolder();
  if (scenario.continues)
    unpackFixtures(path.join(earlierFixture(scenario.continues, 'folder'), 'data'), data);
  release.save(`folder/${name}/class.json`, await interrupt(release, scenario, { DATA_DIR: data }));
  release.saveDataFolder(`folder/${name}/data`, data);
}

async function writeToRedis(release: Release, name: string, scenario: Scenario): Promise<void> {
  const redis = await startRedisIn(release.scratchFolder());
  try {
    if (scenario.continues)
      await restoreRedis(redis.url, readJson(earlierFixture(scenario.continues, 'redis'), 'keys.json'));
    release.save(`redis/${name}/class.json`, await interrupt(release, scenario, { REDIS_URL: redis.url }));
    release.save(`redis/${name}/keys.json`, await dumpRedis(redis.url));
  } finally {
    await redis.signal('SIGKILL');
  }
}

/** Stores each scenario twice: in a data folder and in Redis. */
export async function writeClasses(release: Release, scenarios: Record<string, Scenario>): Promise<void> {
  for (const [name, scenario] of Object.entries(scenarios)) {
    await Promise.all([writeToFolder(release, name, scenario), writeToRedis(release, name, scenario)]);
  }
}

/** Backs up and exports a class while its server is running. */
export async function writeBackupAndExport(release: Release, scenario: Scenario): Promise<void> {
  const data = release.scratchFolder();
  const saved = await interrupt(release, scenario, { DATA_DIR: data }, async (url, { id, secret }) => {
    release.run(['backup', release.pathOf('backup/data'), '--data', data]);
    const response = await get(`${url}/api/classes/${id}/export`, secret);
    const zip = new Uint8Array(await response.arrayBuffer());
    release.save('export/class.zip', zip);
    const summaries = recordingsIn(zip).map(([name, content]) => [
      name,
      release.run(['replay', '-', '--verify'], content),
    ]);
    release.save('export/verified.json', Object.fromEntries(summaries));
  });
  release.save('backup/class.json', saved);
}
