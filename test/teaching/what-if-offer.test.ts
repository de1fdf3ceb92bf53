import { expect, test } from 'vitest';
import { VirtualClass } from './virtual-class.ts';

test('the notes say whether a slide shows the class’s own cluster', async () => {
  const room = await VirtualClass.open('37-nobody-has-both');
  const shownAt = async (section: string, kind: string) => {
    await room.playTo(section, kind);
    return room.teacher.notes.showsClassCluster;
  };
  expect(await shownAt('predict', 'question')).toBe(true);
  await room.press('back');
  expect(room.teacher.notes.showsClassCluster).toBe(false);
  // This question is about three healthy nodes of etcd, while the class has two nodes and a cut.
  expect(await shownAt('apply', 'question')).toBe(false);
});
