import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import type { Gradebook } from '#shared/wire/gradebook.ts';
import { request } from '../support/api.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, connectScreen, connectStudent, join, newRef } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 60_000 });

const ID = 'maria.fernandez-ortega@uni.example';

async function idsIn(url: string, room: { code: string; secret: string }): Promise<(string | undefined)[]> {
  const headers = { Authorization: `Bearer ${room.secret}` };
  const response = await fetch(`${url}/api/classrooms/${room.code}/gradebook`, { headers });
  return ((await response.json()) as Gradebook).students.map(({ studentId }) => studentId);
}

function filesWith(folder: string, text: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && readFileSync(path.join(entry.parentPath, entry.name)).includes(text))
    .map(({ name }) => name);
}

test('a student ID is in the gradebook and the people file, and nowhere else', async () => {
  const { url, folder, journal, stop } = await startApp();
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const wall = await connectScreen(url, room.code);
  await teacher.request('people', { kind: 'names', shown: true });
  const ben = await join(url, room.code, 'Ben');
  const maria = await connectStudent(url, room.code);
  await maria.request('join', { ref: newRef(), name: 'Maria', studentId: ` ${ID}\u200B\n` });
  await maria.request('confirm', {});
  await expect.poll(() => JSON.stringify(wall.heard)).toContain('Maria');
  expect(await ben.line.request('identify', {})).toEqual({ ok: true, studentId: '' });
  expect(JSON.stringify([wall.heard, teacher.heard, ben.line.heard, journal])).not.toContain(ID);
  await stop();

  expect(filesWith(folder, ID)).toEqual([expect.stringMatching(/\.people\.json$/)]);
  expect(await idsIn((await startApp({ folder })).url, room)).toEqual([undefined, ID]);
});

test('an ID that is corrected, deleted or left behind is gone from the disk', async () => {
  const { url, folder, stop } = await startApp();
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const [ana, ben] = [await join(url, room.code, 'Ana'), await join(url, room.code, 'Ben')];
  for (const studentId of ['old-id-1', 'old-id-2']) await ana.line.request('identify', { studentId });
  await ben.line.request('identify', { studentId: 'old-id-3' });
  const tooLong = await ana.line.raw('identify', { studentId: 'x'.repeat(255) });
  expect(tooLong).toMatchObject({ ok: false, code: 'malformed' });
  expect(await idsIn(url, room)).toEqual(['old-id-2', 'old-id-3']);
  await ana.line.request('identify', { studentId: ' ' });
  await ben.line.request('leave', {});
  expect(await idsIn(url, room)).toEqual([undefined]);
  await stop();
  expect(filesWith(folder, 'old-id')).toEqual([]);
});

test('an email address that is typed as a name is kept whole, as the ID', async () => {
  const { url } = await startApp();
  const room = await openClass(url);
  await join(url, room.code, ID);
  expect(await idsIn(url, room)).toEqual([ID]);
});

test('the instructor erases a student who is seated, has left, or was in a class that has ended', async () => {
  const { url, folder, stop } = await startApp();
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const question = { text: 'Coffee?', choices: [{ text: 'Yes' }, { text: 'No' }] };
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'ask', question } });
  const students = [];
  for (const name of ['Ana', 'Ben', 'Cleo']) {
    const student = await join(url, room.code, name);
    await student.line.request('identify', { studentId: `old-id-${name}` });
    await student.line.request('answer', { question: 1, choice: 0 });
    students.push(student);
  }
  const [ana, ben] = students;
  await ben.line.request('leave', { keepMarks: true });
  const erase = async (origin: string, person: string, proof = room.secret): Promise<number> => {
    const options = { method: 'DELETE', headers: { Authorization: `Bearer ${proof}` } };
    return (await fetch(`${origin}/api/classrooms/${room.code}/students?person=${person}`, options)).status;
  };
  expect([await erase(url, 'p2', ana.token), await erase(url, '')]).toEqual([403, 400]);
  expect(await idsIn(url, room)).toHaveLength(3);
  for (const person of ['p1', 'p2', 'p2']) expect(await erase(url, person)).toBe(204);
  await expect.poll(() => ana.line.all('gone')).toMatchObject([{ reason: 'removed' }]);
  expect(await idsIn(url, room)).toEqual(['old-id-Cleo']);
  await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
  await stop();

  expect(await erase((await startApp({ folder })).url, 'p3')).toBe(204);
  expect(filesWith(folder, 'old-id')).toEqual([]);
});

test('the gradebook covers the times and parts that are asked for', async () => {
  const { url } = await startApp();
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const question = { text: 'Coffee?', choices: [{ text: 'Yes' }, { text: 'No' }] };
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'ask', question } });
  await (await join(url, room.code, 'Ana')).line.request('answer', { question: 1, choice: 0 });
  const read = (query: string) =>
    request(url, `GET /api/classrooms/${room.code}/gradebook?${query}`, room.secret);
  const [time] = (await read('')).body.parts[0].times;
  const inTokyo = new Date(time + 9 * 3600_000).toISOString().replace('Z', '+09:00');
  const queries = [`from=${inTokyo}`, `until=${inTokyo}`, 'part=other&part=polls', 'part=other'];
  const replies = await Promise.all(queries.map(read));
  expect(replies.map(({ body }) => body.students[0].unmarked)).toEqual([[1], undefined, [1], undefined]);

  const statusOf = async (time: string) => (await read(`from=${time}`)).status;
  for (const day of ['2027-02-29', '2027-02-30', '2027-04-31', '2027-13-01'])
    expect(await statusOf(`${day}T00:00Z`), day).toBe(400);
  for (const time of ['2028-02-29T00:00Z', '2027-02-28T24:00Z', '2027-03-01T00:00+09:00'])
    expect(await statusOf(time), time).toBe(200);
  for (const query of ['from=2999-01-11', 'until='])
    expect((await read(query)).body.error.message).toMatch(/^(from|until): give a valid date and time/);
});

test('a class that asks for IDs seats those who give one or say that they have none, also after a restart', async () => {
  const first = await startApp();
  const room = await openClass(first.url, { nodes: 5, system: 'last-write-wins' });
  const early = await join(first.url, room.code, 'Early');
  const ask = (url: string, asksStudentIds: unknown, secret = room.secret) =>
    request(url, `PATCH /api/classes/${room.id}`, secret, { asksStudentIds });
  expect((await ask(first.url, true, early.token)).status).toBe(403);
  expect((await ask(first.url, 'yes')).status).toBe(400);
  expect(early.line.all('id-wanted')).toEqual([]);
  expect((await ask(first.url, true)).body).toMatchObject({ asksStudentIds: true });
  await first.stop();

  const { url } = await startApp({ folder: first.folder });
  const joinWith = async (form: object) =>
    (await connectStudent(url, room.code)).request('join', { ref: newRef(), ...form });
  const isAsked = async (token?: string) => {
    const line = await connectStudent(url, room.code, token);
    await line.request('ping', {});
    return line.all('id-wanted').length > 0;
  };
  expect(await joinWith({ name: 'Ada' })).toMatchObject({ ok: false, reason: 'id-wanted' });
  const ada = await joinWith({ name: 'Ada', studentId: '42' });
  await joinWith({ name: 'Ben', studentId: '' });
  await joinWith({ name: ID });
  expect(await idsIn(url, room)).toEqual([undefined, '42', undefined, ID]);
  expect([await isAsked(), await isAsked(early.token), await isAsked(ada.token)]).toEqual([
    true,
    true,
    false,
  ]);

  await ask(url, false);
  expect([await isAsked(), (await joinWith({ name: 'Cleo' })).ok]).toEqual([false, true]);
});

test('a plan makes its class ask for IDs, and a later change to the plan does not overrule the class’s setting', async () => {
  const { url } = await startApp();
  const { id, code, secret } = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const asksAfter = async (plan: object) => {
    const teachingPlan = { version: 2, id: 'mine', title: '', items: [], ...plan };
    const { status } = await request(url, `POST /api/classrooms/${code}/teaching-plan`, secret, {
      teachingPlan,
    });
    expect(status).toBe(200);
    return (await request(url, `GET /api/classes/${id}`, secret)).body.asksStudentIds;
  };
  expect(await asksAfter({})).toBe(false);
  expect(await asksAfter({ asksStudentIds: true })).toBe(true);
  await request(url, `PATCH /api/classes/${id}`, secret, { asksStudentIds: false });
  expect(await asksAfter({ asksStudentIds: true, title: 'Renamed' })).toBe(false);
  expect(await asksAfter({ id: 'second', asksStudentIds: true })).toBe(true);
  expect(await asksAfter({ id: 'third' })).toBe(true);
});
