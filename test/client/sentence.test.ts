import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import Sentence from '#client/src/ui/Sentence.svelte';

test.each([
  ['No classroom with code K7M-2QD.', '', ['K7M-2QD']],
  ['Hope was removed.', 'Hope', ['Hope']],
  ['Renamed to Re.', 'Re', ['Re']],
  ['Renamed to (é*🙂.', '(é*🙂', ['(é*🙂']],
  ['Nothing to keep.', '', []],
])('“%s” keeps only its code or name from translation', (text, name, kept) => {
  const { container } = render(Sentence, { text, name });
  expect(container.textContent).toBe(text);
  expect([...container.querySelectorAll('[translate=no]')].map((part) => part.textContent)).toEqual(kept);
});
