import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { pressNext } from '../support/lesson-line.ts';
import { startServerProcess } from '../support/server-process.ts';

const LESSON = '37-nobody-has-both';
const WAIT_MS = 90_000;

function newFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'lesson-languages-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

async function post(url: string, body: object, secret = '') {
  const headers = {
    'content-type': 'application/json',
    ...(secret && { authorization: `Bearer ${secret}` }),
  };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  return { status: response.status, ...(await response.json()) };
}

const latestSlide = (teacher) => teacher.all('slide').at(-1);

/** The lesson's exercise, whose question the server words, and whose task a worker does. */
async function exerciseIn(teacher) {
  // The lobby has its picture once a worker has rehearsed the lesson.
  await vi.waitFor(() => expect(latestSlide(teacher).slide.content.scene).not.toBeNull(), WAIT_MS);
  await teacher.request('everywhere', { ref: newRef(), command: { kind: 'pace', perMille: 10_000 } });
  return vi.waitFor(async () => {
    const { slide } = latestSlide(teacher);
    const isExercise = slide.exercise !== undefined && slide.content.kind === 'question';
    if (!isExercise) await pressNext(teacher);
    return [slide.content.question.choices[2], slide.exercise.display.task.choices[2]];
  }, WAIT_MS);
}

test('a new server process resumes three classes, each in the language in which it began', async () => {
  const env = { DATA_DIR: newFolder() };
  const first = await startServerProcess(env);
  const classes = [];
  for (const language of ['de-AT', 'es', undefined])
    classes.push(await post(`${first.url}/api/classrooms`, { lesson: LESSON, language }));
  await first.kill('SIGTERM');

  const { url } = await startServerProcess(env);
  const teachers = await Promise.all(classes.map(({ code, secret }) => connectInstructor(url, code, secret)));
  await teachers[2].request('cue', { ref: newRef(), cue: { kind: 'language', language: 'zh-Hans' } });
  expect(await Promise.all(teachers.map(exerciseIn))).toEqual([
    ['Einen Fehler melden', 'Einen Fehler melden'],
    ['Devolver un error', 'Devolver un error'],
    ['Return an error', 'Return an error'],
  ]);
}, 180_000);

test('both routes match a region, fall back to English, and refuse a malformed tag', async () => {
  const { url } = await startServerProcess({ DATA_DIR: newFolder() });
  const { code, secret } = await post(`${url}/api/classrooms`, { lesson: LESSON, language: 'fr' });
  const teacher = await connectInstructor(url, code, secret);
  const languageIn = (act: number) =>
    vi.waitFor(() => {
      expect(latestSlide(teacher).notes.act).toBe(act);
      return latestSlide(teacher).slide.lesson.language;
    }, WAIT_MS);
  const start = (language: string) =>
    post(`${url}/api/classrooms/${code}/lesson`, { lesson: LESSON, ref: newRef(), language }, secret);

  expect(await languageIn(1)).toBeUndefined();
  await start('de-AT');
  expect(await languageIn(2)).toBe('de');
  await start('fr');
  expect(await languageIn(3)).toBeUndefined();

  const refusals = [
    await start('de_DE'),
    await post(`${url}/api/classrooms`, { lesson: LESSON, language: 'German!' }),
  ];
  for (const refusal of refusals) {
    expect(refusal.status).toBe(400);
    expect(JSON.stringify(refusal)).toContain('language: must be a language tag');
  }
}, 120_000);
