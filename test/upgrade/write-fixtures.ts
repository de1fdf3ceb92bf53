import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startRedisIn } from '../support/redis-process.ts';
import { get, Instructor, openRoom, Student } from './client.ts';
import { dumpRedis } from './redis-dump.ts';

/*
 * node scripts/run.mjs test/upgrade/write-fixtures.ts CHECKOUT FOLDER
 *
 * Has the server in a built checkout of a release write the fixtures in FOLDER: its built-in lessons, and classes that
 * are interrupted at various points, once in a data folder and once in Redis. FOLDER must hold a teacher-lesson.json.
 */
const [checkout, folder] = process.argv.slice(2).map((argument) => path.resolve(argument));
if (folder === undefined) throw new Error('Usage: write-fixtures.ts CHECKOUT FOLDER');
if (existsSync(path.join(folder, 'lessons')))
  throw new Error(`${folder} has fixtures; they are never rewritten`);

const NAMES = ['Ada', 'Grace', 'Zoë', 'Radia', 'Frances', 'Hedy', 'Lynn'];
const write = (key: string, value: string) => ({ kind: 'write', key, value });

async function askAndVote(instructor: Instructor, students: Student[], votes: number[]) {
  await instructor.playThrough('ask');
  for (const [i, choice] of votes.entries()) await students[i].vote(choice);
}

const SCENARIOS = {
  'several-acts': {
    form: { system: 'etcd', nodes: 7, groups: 2, seed: 7 },
    signal: 'SIGTERM',
    async play(instructor: Instructor, students: Student[]) {
      await students[0].operate(write('colour', 'red'));
      const choices = [
        { text: 'Yes', when: { ops: { kind: 'write', key: 'size', class: 'ok' } } },
        { text: 'No', when: { ops: { kind: 'write', key: 'size', class: 'ok' }, count: 0 } },
      ];
      await instructor.cue({ kind: 'ask', question: { text: 'Will the next write succeed?', choices } });
      for (const [i, student] of students.entries()) await student.vote(i % 2);
      await instructor.cue({ kind: 'close' });
      await students[1].operate(write('size', 'large'));
      await sleep(1500);
      await instructor.cue({ kind: 'grade' });
      const acts = [
        { overflow: 'grow', forms: [{ system: 'dynamo', workload: 'cart', nodes: 4, groups: 2 }] },
        {
          overflow: 'share',
          forms: ['cassandra', 'mongodb'].map((system) => ({ system, nodes: 3, groups: 2 })),
        },
      ];
      for (const [i, act] of acts.entries()) {
        await instructor.cue({ kind: 'act', ...act });
        for (const student of students) await student.waitFor('part', (part) => part.act === i + 2);
        await instructor.commandAll({ kind: 'isolate', node: 'n3' });
        const request = i === 0 ? { kind: 'add', key: 'cart', value: 'apples' } : write('colour', 'blue');
        for (const student of students) await student.operate(request);
        await sleep(1500);
      }
    },
  },
  'mid-vote': {
    form: { lesson: '01-who-may-write' },
    signal: 'SIGKILL',
    play: (instructor: Instructor, students: Student[]) => askAndVote(instructor, students, [0, 1, 2, 1]),
  },
  'card-waiting': {
    form: { lesson: '05-both-said-yes' },
    signal: 'SIGKILL',
    async play(instructor: Instructor, students: Student[]) {
      await askAndVote(instructor, students, [3, 0, 1, 3, 2, 3, 0]);
      for (const student of students) student.playsCards = false;
      await instructor.cue({ kind: 'point', point: 2 });
      await instructor.waitFor('lesson', ({ lesson }) => lesson.waitsFor.length > 0);
    },
  },
  'before-grading': {
    form: { lesson: '05-both-said-yes' },
    signal: 'SIGTERM',
    async play(instructor: Instructor, students: Student[]) {
      await askAndVote(instructor, students, [3, 0, 1, 3, 2, 3, 0]);
      await instructor.playThrough('after');
    },
  },
  'teacher-lesson': {
    form: { lesson: JSON.parse(readFileSync(path.join(folder, 'teacher-lesson.json'), 'utf8')) },
    signal: 'SIGTERM',
    async play(instructor: Instructor, students: Student[]) {
      await askAndVote(instructor, students, [1, 0, 1, 2, 1, 1]);
      await instructor.playThrough('during');
    },
  },
};

const servers: ChildProcess[] = [];
process.on('exit', () => servers.forEach((server) => server.kill('SIGKILL')));

async function startServer(env: object) {
  const child = spawn(process.execPath, ['dist/server/main.js'], {
    cwd: checkout,
    env: { HOST: '127.0.0.1', PORT: '0', ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  servers.push(child);
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  while (!/listening on \d+/.test(output)) {
    if (child.exitCode !== null) throw new Error(`the server exited: ${output}`);
    await sleep(50);
  }
  const stop = (signal) => Promise.all([once(child, 'exit'), child.kill(signal)]);
  return { url: `http://127.0.0.1:${/listening on (\d+)/.exec(output)[1]}`, stop };
}

/** Plays a scenario, stops the server, and returns what everybody saw last. */
async function interrupt({ form, play, signal }, env: object) {
  const { url, stop } = await startServer(env);
  const room = await openRoom(url, form);
  const instructor = new Instructor(url, room);
  const students: Student[] = [];
  for (const name of NAMES) students.push(await new Student(url, room.code).join(name));
  await play(instructor, students);
  // The instructor's summary of the classroom arrives at most four times a second.
  await sleep(500);
  const { classroom, lesson, question } = instructor.latest;
  const saved = {
    ...room,
    stoppedBy: signal,
    instructor: { classroom, lesson: lesson?.lesson ?? null, question: question?.question ?? null },
    questions: (await (await get(`${url}/api/classrooms/${room.code}/questions`, room.secret)).json())
      .questions,
    students: students.map(({ token, latest: { seat, part, question } }) => {
      return { token, name: seat.class.name, part, vote: question?.question?.mine ?? null };
    }),
  };
  await stop(signal);
  for (const client of [instructor, ...students]) client.close();
  return saved;
}

function save(file: string, content: string | object): void {
  const target = path.join(folder, file);
  mkdirSync(path.dirname(target), { recursive: true });
  writeFileSync(target, typeof content === 'string' ? content : `${JSON.stringify(content, null, 2)}\n`);
}

const scratch = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-fixtures-'));
const scratchFolder = () => mkdtempSync(path.join(scratch, 'data-'));

async function writeLessons(): Promise<void> {
  const { url, stop } = await startServer({ DATA_DIR: scratchFolder() });
  for (const { id } of (await (await get(`${url}/api/lessons`)).json()).lessons) {
    save(`lessons/${id}.json`, await (await get(`${url}/api/lessons/${id}`)).text());
  }
  await stop('SIGTERM');
}

async function writeToFolder(name: string): Promise<void> {
  const data = scratchFolder();
  save(`folder/${name}/class.json`, await interrupt(SCENARIOS[name], { DATA_DIR: data }));
  // A lock names a process of the machine that wrote it.
  const filter = (file: string) => !file.endsWith('.lock');
  cpSync(data, path.join(folder, 'folder', name, 'data'), { recursive: true, filter });
}

async function writeToRedis(name: string): Promise<void> {
  const redis = await startRedisIn(scratchFolder());
  try {
    save(`redis/${name}/class.json`, await interrupt(SCENARIOS[name], { REDIS_URL: redis.url }));
    save(`redis/${name}/keys.json`, await dumpRedis(redis.url));
  } finally {
    await redis.signal('SIGKILL');
  }
}

await writeLessons();
for (const name of Object.keys(SCENARIOS)) await Promise.all([writeToFolder(name), writeToRedis(name)]);
rmSync(scratch, { recursive: true });
