import { fireEvent, render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { PRINTED_EXAM_PREFIX } from '#client/src/features/own-classes/stored-exams.ts';
import ForgetDialog from '#client/src/features/own-classes/keys/ForgetDialog.svelte';
import { listStorage, writeStorage } from '#client/src/ui/storage.ts';

test.each([
  ['signing out forgets the printed exams', 'signOut', false, 0],
  ['a teacher who signs out can keep them', 'signOut', true, 2],
  ['forgetting one class keeps them', 'forget', false, 2],
] as const)('%s', async (_, purpose, unticks, left) => {
  for (const name of ['a', 'b']) writeStorage(PRINTED_EXAM_PREFIX + name, '{}');
  render(ForgetDialog, { purpose, codes: [], onclose: () => undefined });
  if (unticks) await fireEvent.click(screen.getByLabelText(/^Also forget 2 printed exams/));
  await fireEvent.click(screen.getByRole('button', { name: /^Forget the/ }));
  expect(listStorage(PRINTED_EXAM_PREFIX)).toHaveLength(left);
});
