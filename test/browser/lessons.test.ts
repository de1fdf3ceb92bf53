import { describe, expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { latestOperation, operate, readUntil } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { choose, holds, Lesson } from '../support/lesson.ts';

/** Lessons of four systems, as a class of five lives through them. */
describe('a lesson with', () => {
  const stage = new SteppedStage();

  test('MongoDB: what only the old primary has is rolled back', async () => {
    const lesson = await Lesson.start(stage, 'mongodb', ['n1', 'n2', 'n4']);
    const { consolePage } = lesson;
    await consolePage.getByText('Writes are accepted; n1 leads.').first().waitFor();
    await operate(lesson.at('n4'), 'Write', 'red');
    await latestOperation(lesson.at('n4'), /write colour = red.*OK/s);
    for (const page of lesson.phones) await holds(page, 'red');

    // The old primary takes writes for ten more seconds, which a class must have time for.
    await lesson.pace('1/5');
    await lesson.cut();
    const [ada, grace, radia] = [lesson.at('n1'), lesson.at('n2'), lesson.at('n4')];
    await operate(grace, 'Write', 'gold');
    await holds(ada, 'gold');
    await choose(ada, (form) => form.getByLabel('w', { exact: true }).selectOption('1'));
    await operate(ada, 'Write', 'blue');
    await latestOperation(ada, /write colour = blue.*OK/s);
    await holds(ada, 'blue');
    await operate(radia, 'Read');
    await latestOperation(radia, /read colour.*waiting/s);

    await lesson.pace('10×');
    await latestOperation(radia, /read colour.*OK.*read red/s);
    await operate(radia, 'Write', 'green', 'motto');
    await latestOperation(radia, /write motto = green.*OK/s);
    await latestOperation(grace, /write colour = gold.*unknown.*timed out/s);
    await operate(ada, 'Write', 'blue');
    await latestOperation(ada, /write colour = blue.*failed.*timed out/s);
    await lesson.wallSays(/3 of 5 nodes: a majority\. Writes are accepted/);

    await lesson.heal();
    for (const page of lesson.phones) {
      await holds(page, 'green');
      await holds(page, 'red');
    }
    const judged = await lesson.judged();
    await judged
      .filter({ hasText: /Acknowledged write lost.*On n1, “Write blue” was confirmed, then lost/s })
      .first()
      .waitFor();
    expect(lesson.room.errors).toEqual([]);
  });

  test('Redis Cluster: a failover forgets what only the old master had', async () => {
    const lesson = await Lesson.start(stage, 'redis-cluster', ['n1', 'n2', 'n5']);
    // n2 is the master of the key's slot, and n5 its replica.
    const [ada, grace] = [lesson.at('n1'), lesson.at('n2')];
    await operate(ada, 'Write', 'red');
    await latestOperation(ada, /write colour = red.*OK/s);
    await holds(lesson.at('n5'), 'red');

    // A master goes on alone for the 15 seconds of its node timeout.
    await lesson.pace('1/5');
    await lesson.isolate('n2');
    await operate(grace, 'Write', 'blue');
    await latestOperation(grace, /write colour = blue.*OK/s);
    await choose(grace, async (form) => {
      await form.getByLabel('wait').check();
      await form.getByLabel('replicas').fill('1');
      await form.getByLabel('timeout').fill('100');
    });
    await operate(grace, 'Write', 'gold');
    await latestOperation(grace, /write colour = gold.*OK.*on 0 replicas in time/s);
    await operate(ada, 'Write', 'green');
    await latestOperation(ada, /write colour = green.*waiting/s);

    await lesson.pace('10×');
    await latestOperation(ada, /write colour = green.*unknown.*Cluster retry deadline exceeded/s);
    await lesson.wallSays(/n1 \+ B can write/);
    await operate(grace, 'Write', 'blue');
    await latestOperation(grace, /write colour = blue.*failed.*CLUSTERDOWN The cluster is down/s);
    await operate(ada, 'Read');
    await latestOperation(ada, /read colour.*OK.*read red/s);
    await operate(ada, 'Write', 'green', 'motto');
    await latestOperation(ada, /write motto = green.*OK/s);
    await holds(grace, 'gold');
    await expectAccessible(lesson.wall);
    await expectAccessible(grace);

    await lesson.heal();
    await holds(grace, 'red');
    const judged = await lesson.judged();
    await judged
      .filter({ hasText: /Acknowledged write lost.*On n2, “Write (blue|gold)” was confirmed, then lost/s })
      .first()
      .waitFor();
    expect(lesson.room.errors).toEqual([]);
  });

  test('Cassandra: the level of each statement decides, and then the later clock', async () => {
    const lesson = await Lesson.start(stage, 'cassandra', ['n1', 'n2', 'n3', 'n4']);
    // Two of the key's three replicas, n1 and n2, are on one side; n4 is on the other.
    const [ada, barbara, radia] = [lesson.at('n1'), lesson.at('n3'), lesson.at('n4')];
    await operate(barbara, 'Write', 'red');
    await latestOperation(barbara, /write colour = red.*OK/s);
    for (const node of ['n1', 'n2', 'n4']) await holds(lesson.at(node), 'red');

    // For some 18 seconds nobody is sure that the others are gone.
    await lesson.pace('1/5');
    await lesson.cut();
    await operate(ada, 'Write', 'blue');
    await latestOperation(ada, /write colour = blue.*OK/s);
    await choose(barbara, (form) => form.getByLabel('consistency').selectOption('QUORUM'));
    await operate(barbara, 'Write', 'gold');
    await latestOperation(
      barbara,
      /write colour = gold.*unknown.*Cassandra timeout during SIMPLE write query at consistency QUORUM \(2 replica were required but only 1 acknowledged the write\)/s,
    );
    await holds(radia, 'gold');
    await operate(radia, 'Write', 'green');
    await latestOperation(radia, /write colour = green.*OK/s);

    await lesson.pace('10×');
    await lesson.inspect('n3', 'thought down', 'n1, n2');
    await operate(barbara, 'Write', 'gold');
    await latestOperation(
      barbara,
      /write colour = gold.*failed.*Not enough replica available for query at consistency QUORUM \(2 required but only 1 alive\)/s,
    );
    await choose(ada, (form) => form.getByLabel('consistency').selectOption('QUORUM'));
    await operate(ada, 'Read');
    await latestOperation(ada, /read colour.*OK.*read blue/s);
    await lesson.wallSays(/SPLIT BRAIN/);
    await expectAccessible(barbara);

    await lesson.heal();
    for (const node of ['n1', 'n2', 'n4']) await holds(lesson.at(node), 'green');
    await operate(ada, 'Read');
    await latestOperation(ada, /read colour.*OK.*read green/s);
    const judged = await lesson.judged();
    await judged
      .filter({ hasText: /Stale read.*n1 read blue/s })
      .first()
      .waitFor();
    expect(lesson.room.errors).toEqual([]);
  });

  test('CouchDB: everybody goes on, the longer history wins, and somebody merges', async () => {
    const lesson = await Lesson.start(stage, 'couchdb', ['n1', 'n2', 'n3']);
    const [ada, grace, barbara] = [lesson.at('n1'), lesson.at('n2'), lesson.at('n3')];
    await operate(ada, 'Write', 'red');
    await latestOperation(ada, /write colour = red.*OK.*HTTP 201/s);
    for (const page of lesson.phones) await holds(page, 'red');

    await lesson.cut();
    await operate(barbara, 'Write', 'green');
    await latestOperation(barbara, /write colour = green.*OK.*HTTP 201/s);
    await operate(barbara, 'Write', 'gold');
    await latestOperation(barbara, /write colour = gold.*OK.*HTTP 201/s);
    await operate(ada, 'Write', 'blue');
    await latestOperation(ada, /write colour = blue.*OK.*HTTP 201/s);
    await holds(grace, 'blue');
    await choose(grace, (form) => form.getByLabel('rev').fill('1-13dc81345df5802ae2dde1c69bfe78cb'));
    await operate(grace, 'Write', 'black');
    await latestOperation(grace, /write colour = black.*failed.*409.*Document update conflict/s);
    await lesson.wallSays(/SPLIT BRAIN/);

    await lesson.heal();
    await lesson.pace('10×');
    await lesson.wallSays(/CONFLICTS 1/);
    for (const page of [ada, barbara]) {
      await readUntil(
        stage.clock,
        page,
        /read colour.*OK.*read gold.*conflicts: 2-dada579cb819e9490fd1cffa300ec5d7/s,
      );
    }
    await ada.getByRole('button', { name: 'Merge' }).first().click();
    const dialog = ada.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Keep all of them' }).click();
    await expectAccessible(ada);
    await dialog.getByRole('button', { name: 'Write the merged value' }).click();
    await dialog.waitFor({ state: 'hidden' });
    for (const page of lesson.phones) await holds(page, 'blue + gold');
    await lesson.wall.getByText(/CONFLICTS 1/).waitFor({ state: 'detached' });
    await operate(barbara, 'Read');
    await latestOperation(barbara, /read colour.*OK.*read blue \+ gold(?!.*conflicts)/s);
    const judged = await lesson.judged();
    await judged
      .filter({ hasText: /Stale read.*n[13] read gold/s })
      .first()
      .waitFor();
    expect(lesson.room.errors).toEqual([]);
  });
});
