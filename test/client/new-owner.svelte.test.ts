import { render, screen } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import { ClassroomState } from '#client/src/live/classroom.svelte.ts';
import NewOwner from '#client/src/features/wall/notices/NewOwner.svelte';

test('a screen knows which server the class came from', () => {
  const handlers = new Map<string, (payload: never) => void>();
  const classroom = new ClassroomState();
  classroom.listen({
    on(event, handler) {
      handlers.set(event, handler);
      return () => undefined;
    },
  });
  const hear = (name: string) => handlers.get('owner')?.({ name, killable: name === 'a' } as never);
  expect(classroom.owner).toBeNull();
  hear('a');
  expect(classroom.owner).toEqual({ name: 'a', killable: true, before: null });
  hear('b');
  // Each connection is told anew.
  hear('b');
  expect(classroom.owner).toEqual({ name: 'b', killable: false, before: 'a' });
});

test('the wall tells of a take-over until people have read it', async () => {
  vi.useFakeTimers();
  try {
    render(NewOwner, { name: 'b:3000', before: 'a:3000' });
    expect(screen.getByRole('status').textContent).toContain(
      'Server b:3000 took over this class from a:3000.',
    );
    await vi.advanceTimersByTimeAsync(61_000);
    expect(screen.queryByRole('status')).toBeNull();
  } finally {
    vi.useRealTimers();
  }
});
