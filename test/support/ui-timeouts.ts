import { configure } from '@testing-library/svelte';
import { afterAll, vi } from 'vitest';

/**
 * Both libraries give up after one second. A component that loads a module on demand waits for the compiler, which
 * all workers share, so that limit would measure the machine. Only a hang meets this one.
 */
const timeout = 60_000;

configure({ asyncUtilTimeout: timeout });

// Vitest has no setting for this default.
const { waitFor } = vi;
vi.waitFor = (condition, options = { timeout }) => waitFor(condition, options);
afterAll(() => void (vi.waitFor = waitFor));
