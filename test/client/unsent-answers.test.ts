import { fireEvent, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { openPhone } from './phone-support.ts';

const RECEIVED = /^Your answer is in/;
const CHANGED = /not sent yet. Your earlier answer still counts/;

async function tap(...names: RegExp[]): Promise<void> {
  for (const name of names) await fireEvent.click(await screen.findByRole('button', { name }));
}

const enter = (role: string, value: string) => fireEvent.input(screen.getByRole(role), { target: { value } });
const pressed = () => screen.queryAllByRole('button', { pressed: true }).map((button) => button.textContent);

/** A phone whose answer to an exercise, given with these taps, has arrived. */
async function answered(kind: string, task: object | null, taps: RegExp[]) {
  const phone = await openPhone();
  const display = { kind, task, outcome: null };
  const exercise = {
    question: 1,
    text: 'Try it.',
    given: null,
    choices: [],
    sizes: [32, 32],
    isRevealed: false,
    isRight: null,
    display,
  };
  async function showVote(mine: number | null): Promise<void> {
    await phone.question({ mine });
    await phone.activity({ exercise: { ...exercise, mine } } as never);
  }
  await showVote(null);
  await tap(...taps);
  const [vote] = phone.sent('answer');
  await vote.answer({ ok: true });
  await showVote(vote.payload.choice);
  screen.getByText(RECEIVED);
  return { close: () => phone.question({ is: 'closed', mine: vote.payload.choice }) };
}

const request = { id: 'w', client: 'A', isWrite: true, from: 0, until: 4, value: 1, shown: { text: 'red' } };

test.each([
  ['quorum-design', null, [/^n1/, /^2$/], () => tap(/^n1/)],
  ['quorum-attack', { isBot: true, written: ['n1', 'n2'], reads: 2 }, [/^n1/, /^n3/], () => tap(/^n1/)],
  ['moments', { requests: [request] }, [/^Yes/], () => enter('slider', '3')],
])(
  '%s marks an unsent change, and shows the answer that counts when voting closes',
  async (kind, task, taps, change) => {
    const { close } = await answered(kind, task, taps);
    const sent = pressed();
    await change();
    expect(pressed()).not.toEqual(sent);
    screen.getByText(CHANGED);
    await close();
    expect(pressed()).toEqual(sent);
  },
);

test('a number is unsent for as long as it differs from the vote', async () => {
  const phone = await openPhone();
  const asked = { kind: 'number', span: { min: 0, max: 20, unit: 'writes', found: null } } as const;
  await phone.question(asked);
  await enter('textbox', '5');
  screen.getByText('This answer is not sent yet.');
  await phone.question({ ...asked, mine: 5 });
  for (const [typed, status] of [
    ['7', CHANGED],
    ['5,0', RECEIVED],
    ['', CHANGED],
    ['many', CHANGED],
  ] as const) {
    await enter('textbox', typed);
    screen.getByText(status);
  }
  await phone.question({ number: 2 });
  expect(phone.student.voting.progress).toBeNull();
});
