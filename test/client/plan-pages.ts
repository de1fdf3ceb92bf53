import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { deleteOwnPlan, listOwnPlans } from '#client/src/features/own-plans/own-plans.svelte.ts';
import PlanPage from '#client/src/pages/plan/PlanPage.svelte';
import { router } from '#client/src/ui/router.svelte.ts';
import { vi } from 'vitest';

export const lesson = (part: string, id = part) => ({ id, kind: 'lesson', part });
export const pause = (id: string, minutes = 10) => ({ id, kind: 'pause', title: id, minutes });
export const planWith = (items: object[], changes = {}) => ({
  version: 1,
  id: 'mine',
  title: 'Mine',
  items,
  ...changes,
});

export const store = (plan) => localStorage.setItem(`quorum-call:plan:${plan.id}`, JSON.stringify(plan));
export const stored = (id = 'mine') => JSON.parse(localStorage.getItem(`quorum-call:plan:${id}`));

/** Shows the page that the router is at, or goes to `address` first, as the app does after a navigation. */
export function showPlan(address?: string): void {
  cleanup();
  if (address !== undefined) router.go(address);
  render(PlanPage, { id: router.route.id });
}

export async function showEditor(address?: string): Promise<void> {
  showPlan(address);
  await screen.findByLabelText('Title of the plan', {}, { timeout: 30_000 });
}

export function resetPlans(): void {
  cleanup();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const { id } of listOwnPlans()) deleteOwnPlan(id);
  localStorage.clear();
  router.go('/');
}

export const press = async (name: string | RegExp) =>
  fireEvent.click(await screen.findByRole('button', { name }));
export const type = (label: string, value: string) =>
  fireEvent.input(screen.getByLabelText(label), { target: { value } });

const outline = () => within(screen.getByRole('list', { name: 'The parts of this plan' }));

/** The text of each part's row. */
export function rows(): string[] {
  return outline()
    .getAllByRole('listitem')
    .slice(1, -1)
    .map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
}
