import type { Tone } from '#shared/scene/model.ts';

export const TONE_COLOURS: Readonly<Record<Tone, string>> = {
  plain: 'var(--ink-soft)',
  good: 'var(--ok)',
  warning: 'var(--info)',
  bad: 'var(--fail)',
};
