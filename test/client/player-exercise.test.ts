import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import ExerciseStep from '#client/src/pages/solo/player/steps/ExerciseStep.svelte';
import { run } from '../support/scenes.ts';
import { questionOf } from './slide-support.ts';

const scene = run({ system: 'etcd', steps: [] }).at(1);
const own = { question: 1, choices: ['CP', 'AP'], sizes: [2], mine: null, isRight: null, display: null };
const student = { lesson: { activity: { exercise: own } }, voting: { openQuestion: null } };

test.each([
  [false, 1],
  [true, 0],
])(
  'an open exercise in homework (has details: %s) shows its given fact and %i picture',
  (hasDetails, count) => {
    const { container } = render(ExerciseStep, {
      student,
      content: { kind: 'question', question: questionOf(), given: 'An old page is fine.', scene, goal: null },
      exercise: { hasDetails, show: null, display: null },
      isReview: false,
    });
    expect(screen.getByText('An old page is fine.').parentElement.textContent).toContain('Given:');
    expect(container.querySelectorAll('[data-area="picture"]')).toHaveLength(count);
    expect(screen.getByRole('group', { name: 'Your answer' })).toBeTruthy();
  },
);
