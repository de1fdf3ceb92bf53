import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import JoinCard from '../../client/src/pages/console/shell/JoinCard.svelte';
import { LocalDesk } from './console-desk.ts';

afterEach(cleanup);

function openCard(joinUrls: readonly string[]): LocalDesk {
  const desk = new LocalDesk();
  desk.state.watch.joinUrls = joinUrls;
  desk.state.classroom.overlay = 'join';
  render(JoinCard, { desk: desk.state });
  return desk;
}

const [ONE, OTHER] = ['http://192.168.1.5:3000/j/K7M-2QD', 'http://10.0.0.8:3000/j/K7M-2QD'];

test('the server is asked for another address, and the code follows what it says', async () => {
  const desk = openCard([ONE, OTHER]);
  const list = screen.getByRole<HTMLSelectElement>('combobox', { hidden: true });
  await fireEvent.change(list, { target: { value: OTHER } });
  await vi.waitFor(() => expect(desk.actions).toEqual([{ kind: 'address', url: OTHER }]));
  expect(screen.getByLabelText(`QR code of ${ONE}`)).toBeTruthy();
  desk.state.watch.joinUrls = [OTHER, ONE];
  flushSync();
  expect(screen.getByLabelText(`QR code of ${OTHER}`)).toBeTruthy();
  expect(screen.queryByText(/only on this computer/)).toBe(null);
});

test.each(['http://localhost:3000/j/K7M-2QD', 'http://[::1]:3000/j/K7M-2QD'])(
  'an address that leads every device to itself is marked: %s',
  (url) => {
    openCard([url]);
    expect(screen.getByText(/This address works only on this computer/)).toBeTruthy();
  },
);
