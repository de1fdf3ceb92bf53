import { expect, test } from 'vitest';
import { addressOf, readAddress, type PlayerView } from '#client/src/pages/replay/playback/address.ts';

const CLASS = '2026-01-01-abcdefgh';
const RECORDING = `${CLASS}-2-1`;
const PLAIN: PlayerView = {
  position: { step: '2-1-1/result' },
  isSingle: false,
  inspect: null,
  change: null,
  versionAt: null,
  slowMotion: null,
};

function read(address: string) {
  const { pathname, searchParams } = new URL(address, 'http://class.example');
  return readAddress(pathname.slice('/replay/'.length), searchParams);
}

test.each<Partial<PlayerView>>([
  {},
  { isSingle: true },
  { position: { recording: RECORDING, at: 0 } },
  { inspect: { tab: 'what-if', picture: 'diagram', seenBy: 'n3' } },
  { slowMotion: { choice: {}, step: 0 } },
  { slowMotion: { choice: { key: 'a key & more' }, step: 3 } },
  { change: 'heal~9000,cut~12000~A~B', versionAt: 0, slowMotion: { choice: { request: 'n1#4' }, step: 1 } },
])('a link opens what was in view: %j', (changes) => {
  const view = { ...PLAIN, ...changes };
  expect(read(addressOf(CLASS, view))).toMatchObject(view);
});

test.each([
  [CLASS, { position: { step: '1' }, inspect: null, namesRecording: false, plays: false }],
  [`${CLASS}?step=2-1-1%2Fresult&play`, { position: { step: '2-1-1/result' }, plays: true }],
  [
    `${RECORDING}?at=900&change=heal~900`,
    { position: { recording: RECORDING, at: 900 }, change: 'heal~900' },
  ],
  [`${RECORDING}?tools`, { position: { step: '2-1' }, inspect: { tab: 'events' }, namesRecording: true }],
  [`${RECORDING}?tools&back=1-1`, { position: { step: '1-1' } }],
  [
    `${CLASS}?tools&at=4500&back=1-1/cut`,
    { position: { recording: CLASS, at: 4500 }, inspect: { tab: 'events' } },
  ],
  [`${CLASS}?at=-5`, { position: { at: 0 } }],
  [`${CLASS}?at=soon`, { position: { step: '1' } }],
  [
    `${RECORDING}?node=n2`,
    {
      position: { recording: RECORDING, at: Number.MAX_SAFE_INTEGER },
      inspect: { tab: 'verdicts', seenBy: 'n2' },
    },
  ],
])('the released address %s still opens', (address, request) => {
  expect(read(`/replay/${address}`)).toMatchObject(request);
});

test('a mistyped field falls back to the first tab or step', () => {
  expect(read(`/replay/${CLASS}?inspect=nothing&slow-motion=-4&version=soon`)).toMatchObject({
    inspect: { tab: 'events' },
    slowMotion: { step: 0 },
    versionAt: null,
  });
});
