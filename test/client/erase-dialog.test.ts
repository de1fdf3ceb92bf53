import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import EraseDialog from '#client/src/features/erase-student/EraseDialog.svelte';
import { t } from '#client/src/features/erase-student/messages.ts';

const ANA = { person: 'p1', name: 'Ana', answers: 1, hasLeft: true, row: 0 };

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

/** Erases Ana on a server whose reply has these headers. Returns the dialog's `onclose`. */
async function eraseAna(headers: Record<string, string>) {
  vi.stubGlobal('fetch', async (_path, { method }) =>
    method === 'DELETE' ? new Response(null, { status: 204, headers }) : Response.json({ students: [] }),
  );
  const onclose = vi.fn();
  render(EraseDialog, { room: { code: 'K7M2QD', secret: 'secret' }, chosen: ANA, students: [ANA], onclose });
  const confirm = screen.getByRole('button', { name: t('confirm', { count: 1 }) });
  await fireEvent.click(confirm);
  return onclose;
}

test('the dialog closes when nothing remains', async () => {
  const onclose = await eraseAna({});
  await vi.waitFor(() => expect(onclose).toHaveBeenCalled());
});

test('the dialog stays open to say that Redis still has a copy', async () => {
  const onclose = await eraseAna({ 'Quorum-Call-Remains': 'append-only-file' });
  await screen.findByRole('heading', { name: t('onDisk.title') });
  expect(screen.getByRole('alert').textContent).toContain(t('onDisk.text'));
  expect(onclose).not.toHaveBeenCalled();
});
