import { expect, test, vi } from 'vitest';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { currentPrice } from '#shared/boards/reads/auction.ts';
import { READS_SETUP } from '#shared/boards/reads/model.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { PlainClass } from '../round/plain-class.ts';
import { ShoppingClass } from '../shop/shopping-class.ts';
import { request } from '../support/api.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { startTestThread } from '../support/threads.ts';
import { newRef, VirtualClass, type Screen } from '../teaching/virtual-class.ts';
import { ServedClass } from './served-class.ts';

vi.setConfig({ testTimeout: 120_000 });

const ask = ({ url, code }: ServedClass, token: string | null, query: string) =>
  request(url, `GET /api/classrooms/${code}/own-journey?${query}`, token);
const refusalOf = ({ status, body }) => `${status} ${body.error?.code}`;
const sentencesOf = ({ journey }) => stepTextsOf(journey).map(({ text, detail }) => `${text} ${detail}`);
const idsOf = ({ requests }) => requests.map(({ id }) => id);

/** What the student's phone is told in class. */
async function seenInClass(room: VirtualClass, student: Screen) {
  const reply = await room.settle(student.send('journey', {}));
  expect(reply).toMatchObject({ ok: true });
  return reply;
}

/** The student's story, on a server that has only the class's files, tells each round as their phone did. */
async function expectAsInClass(room: VirtualClass, student: Screen, rounds: object[]): Promise<ServedClass> {
  const served = await ServedClass.of(room);
  const { parts } = await served.ownStory(student.token);
  expect(parts).toHaveLength(rounds.length);
  for (const [index, seen] of rounds.entries()) {
    const { body } = await ask(served, student.token, `chapter=${parts[index].chapter}`);
    expect(idsOf(body)).toEqual(idsOf(seen));
    expect(sentencesOf(body)).toEqual(sentencesOf(seen));
  }
  return served;
}

async function paintUntilHeal(painting: PaintingClass): Promise<void> {
  await painting.move('predict');
  await painting.room.pass(1000);
  await painting.command(CUT);
  await painting.room.pass(3000);
  await painting.tap(4000);
}

/** Two revealed pictures, and a third that the class ends in. */
async function paintedClass() {
  const painting = await PaintingClass.open('last-write-wins', 6, 6);
  const { room } = painting;
  const seen = [];
  await painting.move('remove-bots');
  for (let round = 0; round < 2; round++) {
    await paintUntilHeal(painting);
    await painting.healAndReveal();
    seen.push(await seenInClass(room, room.students[0]));
  }
  await paintUntilHeal(painting);
  const unrevealed = `1-1-${painting.round.picture.number}`;
  const midRound = {
    files: new Map([...room.medium.recordings]),
    people: room.medium.sides.get(room.classroom.id),
  };
  await painting.command({ kind: 'end' });
  await room.pass(2000);
  const beforeTheEnd = (files: Map<string, string>) => {
    for (const [name, text] of midRound.files) files.set(`${name}.jsonl`, text);
    files.set(`${room.classroom.id}.people.json`, midRound.people);
  };
  return { room, seen, unrevealed, beforeTheEnd };
}

let painted: ReturnType<typeof paintedClass> | undefined;
const thePaintedClass = () => (painted ??= paintedClass());

async function firstChapter(served: ServedClass, { token }: Screen): Promise<string> {
  return `chapter=${(await served.ownStory(token)).parts[0].chapter}`;
}

test('after class and a restart, each picture has the slow motions that the phone showed', async () => {
  const { room, seen } = await thePaintedClass();
  const [{ token }] = room.students;
  const served = await ServedClass.of(room);
  const { story, own } = await served.read(token);
  expect(story.isOver).toBe(true);
  for (const [index, inClass] of seen.entries()) {
    const chapter = `chapter=${own.parts[index].chapter}`;
    const { body } = await ask(served, token, chapter);
    expect(idsOf(body)).toEqual(idsOf(inClass));
    expect(body.requests).toHaveLength(own.parts[index].strokes.length);
    expect(sentencesOf(body)).toEqual(sentencesOf(inClass));
    const last = idsOf(body).at(-1);
    expect((await ask(served, token, `${chapter}&request=${last}`)).body.journey.requests.own.id).toBe(last);
  }
});

test('nobody gets another student’s request, another round’s, or one before its reveal', async () => {
  const { room, seen, unrevealed, beforeTheEnd } = await thePaintedClass();
  const [ada, ben] = room.students;
  const served = await ServedClass.of(room, beforeTheEnd);
  const chapter = await firstChapter(served, ada);
  const replies = [
    await ask(served, ben.token, `${chapter}&request=${idsOf(seen[0])[0]}`),
    await ask(served, ada.token, `${chapter}&request=${idsOf(seen[1])[0]}`),
    await ask(served, ada.token, `chapter=${unrevealed}`),
    await ask(served, ada.token, 'chapter=__proto__'),
    await ask(served, ada.token, ''),
    await ask(served, null, chapter),
    await ask(served, [...ada.token].reverse().join(''), chapter),
  ];
  expect(replies.map(refusalOf)).toEqual([
    ...['404 unknown-request', '404 unknown-request', '404 unknown-chapter', '404 unknown-chapter'],
    ...['400 malformed', '403 not-allowed', '403 not-allowed'],
  ]);
});

test('a link opens its student’s slow motions until it is revoked', async () => {
  const { room, seen } = await thePaintedClass();
  const [ada] = room.students;
  const served = await ServedClass.of(room);
  const { url, id, code } = served;
  const chapter = await firstChapter(served, ada);
  const { key } = (await request(url, `POST /api/classrooms/${code}/story-link`, ada.token)).body;
  const open = (proof: string) => request(url, `GET /api/classes/${id}/linked-journey?${chapter}`, proof);
  expect(sentencesOf((await open(key)).body)).toEqual(sentencesOf(seen[0]));
  await request(url, `DELETE /api/classes/${id}/linked-story`, key);
  expect(refusalOf(await open(key))).toBe('403 not-allowed');
});

test('a damaged recording is refused, and the story stays', async () => {
  const { room } = await thePaintedClass();
  const [ada] = room.students;
  const name = `${room.classroom.id}.jsonl`;
  const served = await ServedClass.of(room, (files) =>
    files.set(name, files.get(name).replace('"reserve"', '"reverse"')),
  );
  expect(refusalOf(await ask(served, ada.token, await firstChapter(served, ada)))).toBe('409 cannot-replay');
});

test('a crowd that asks at once shares a few replays, and asking again needs none', async () => {
  const { room } = await thePaintedClass();
  const tasks: string[] = [];
  const startThread = (onEvent) => {
    const thread = startTestThread(onEvent);
    return { stop: () => thread.stop(), run: (job) => (tasks.push(job.task), thread.run(job)) };
  };
  const served = await ServedClass.of(room, undefined, { startThread });
  const chapter = await firstChapter(served, room.students[0]);
  const crowd = async () => {
    const tokens = Array.from({ length: 300 }, (_, i) => room.students[i % 4].token);
    const replies = await Promise.all(tokens.map((token) => ask(served, token, chapter)));
    expect(new Set(replies.map(({ status }) => status))).toEqual(new Set([200]));
    return tasks.splice(0).filter((task) => task !== 'reviewRun');
  };
  const replays = await crowd();
  expect(replays.filter((task) => task === 'listRound')).toHaveLength(1);
  expect(replays.length).toBeLessThanOrEqual(5);
  expect(await crowd()).toEqual([]);
});

test('a round of reads ends before the next, although its reveal is not stored', async () => {
  const room = await VirtualClass.open({ form: { ...setupForm(READS_SETUP, 4), seed: 5 } }, 4);
  const round = () => room.wall.latest['round'].round;
  const move = async (name: string) => {
    expect(await room.cue({ kind: 'round', act: 1, round: round().number, move: name })).toEqual({
      ok: true,
    });
    await room.pass(500);
  };
  const command = (given: object) =>
    room.settle(room.teacher.send('command', { ref: newRef(), command: given }));
  const student = room.students.find(({ latest }) => latest['class'].group === 'A');
  await move('remove-bots');
  const seen = [];
  for (const choices of [['own'], ['majority'], ['own', 'majority']]) {
    await move('warm-up');
    await room.until(() => currentPrice(room.classroom.act.first.cluster.sequencer.simulation.world) >= 25);
    await command(CUT);
    await room.pass(9000);
    for (const choice of choices) {
      const read = { kind: 'read', stage: 'cut', choice, number: 1 };
      await room.settle(student.send('round-request', { act: 1, round: round().number, request: read }));
      await room.pass(10_000);
    }
    // With one stale read and one error, the bids that an isolated leader holds up decide which comes first.
    if (choices.length > 1) {
      const { leader, nodes } = room.classroom.act.first.cluster.sequencer.simulation.world;
      await command({
        kind: 'cut',
        from: { nodes: [leader] },
        to: { nodes: nodes.filter((node) => node !== leader) },
        oneWay: false,
      });
      await room.pass(10_000);
    }
    await command(HEAL);
    await room.until(() => round().content.canReveal);
    await room.pass(8000);
    await move('reveal');
    seen.push(await seenInClass(room, student));
  }
  await room.pass(2000);
  const served = await expectAsInClass(room, student, seen);
  const { journey } = (await ask(served, student.token, await firstChapter(served, student))).body;
  expect(journey.steps.at(-1)).toMatchObject({ isCut: true, event: { ending: { kind: 'stale' } } });
  expect(journey.steps.at(-1).at).toBeLessThan(seen[1].journey.steps[0].at);
});

test('a receipt has its errands’ slow motions, until the recording is deleted', async () => {
  const shop = await ShoppingClass.small({ price: 'ap', review: 'ap', stock: 'cp', card: 'ap' });
  const { room } = shop;
  const [student] = shop.on('A');
  await shop.cut();
  for (const order of [{ feature: 'price' }, { feature: 'card' }]) await shop.errand(student, order);
  await room.pass(3000);
  await shop.healAndReveal();
  const seen = await seenInClass(room, student);
  await room.cue({
    kind: 'act',
    forms: [{ system: 'etcd', workload: 'key-value', nodes: 5 }],
    overflow: 'share',
  });
  await room.pass(2000);
  const served = await ServedClass.of(room);
  const chapter = await firstChapter(served, student);
  const { body } = await ask(served, student.token, chapter);
  expect(idsOf(body)).toHaveLength(2);
  expect(sentencesOf(body)).toEqual(sentencesOf(seen));

  const deletion = await request(served.url, `DELETE /api/recordings/${served.id}`, room.secret);
  expect(deletion.status).toBe(204);
  expect(refusalOf(await ask(served, student.token, chapter))).toBe('410 recording-gone');
});

test('free play shows requests up to its last reveal, and all of them once it is over', async () => {
  const play = await PlainClass.open('last-write-wins');
  const { room } = play;
  const [ada, ben] = [play.in('A'), play.in('B')];
  const askNow = async () => ask(await ServedClass.of(room), ada.token, 'chapter=1-1');
  await play.cut();
  await play.send(ada, { kind: 'write', key: 'x', value: 'first' });
  await play.send(ben, { kind: 'write', key: 'x', value: 'second' });
  expect(refusalOf(await askNow())).toBe('409 not-revealed');

  await play.heal();
  await play.show('reveal');
  const seen = await seenInClass(room, ada);
  await play.cut();
  await play.send(ada, { kind: 'write', key: 'y', value: 'unrevealed' });
  await expectAsInClass(room, ada, [seen]);
  expect(sentencesOf(seen).at(-1)).toContain('The write from n1 took effect.');

  await play.command({ kind: 'end' });
  await room.pass(2000);
  expect((await askNow()).body.requests.map(({ value }) => value)).toEqual(['first', 'unrevealed']);
});

test('in free play, a story offers what its student sent, whoever sits at that node now', async () => {
  const play = await PlainClass.open('last-write-wins');
  const { room } = play;
  const [sender, other] = [play.in('A'), play.in('B')];
  await play.cut();
  await play.send(sender, { kind: 'write', key: 'x', value: 'mine' });
  for (const student of [sender, other]) student.disconnect();
  await room.pass(20_000);
  await room.settle(room.teacher.send('people', { kind: 'remove-offline' }));
  const latecomer = await room.join();
  await room.comeBack(sender);
  await play.heal();
  await play.show('reveal');

  const served = await ServedClass.of(room);
  const askFor = ({ token }: Screen) => ask(served, token, 'chapter=1-1');
  expect(idsOf((await askFor(sender)).body)).toEqual(['n1-1']);
  expect(refusalOf(await askFor(latecomer))).toBe('404 unknown-request');
});
