import { expect, test } from 'vitest';
import { FrameCompressor } from '#server/sockets/frame-compressor.ts';
import { freeze } from '#shared/base/json.ts';
import { randomBelow, randomAt } from '#shared/base/random.ts';
import { frameDecompressor } from '#shared/wire/compressed-frames.ts';

const frameOf = (inputs: unknown[]) => ({ run: 'run', now: 5, before: 2, inputs, report: false });
/** As the string arrives after its journey as UTF-8. */
const transmit = (text: string) => Buffer.from(text).toString();

const PIECES = [
  'a',
  'pic1-48x48-r',
  '"',
  '\\',
  '\n',
  'é',
  '\u0800',
  '\ud7ff',
  '😀',
  '\ud83d',
  'x'.repeat(300),
];

test('any sequence of frames arrives unchanged, with shared messages or without', () => {
  let draws = 0;
  const pick = (count: number) => randomBelow(randomAt(1, draws++), count);
  const text = () => Array.from({ length: pick(12) }, () => PIECES[pick(PIECES.length)] + pick(50)).join('');
  const shared = Array.from({ length: 5 }, () =>
    freeze({ kind: 'changes', items: [text(), null, true].flatMap((item) => Array(pick(4)).fill(item)) }),
  );
  const input = () => [pick(2 ** 31), pick(9) - 5, text(), { value: text() }, shared[pick(5)]][pick(5)];
  const [compressor, decompress] = [new FrameCompressor(), frameDecompressor()];
  for (let i = 0; i < 300; i++) {
    const frame = frameOf(Array.from({ length: pick(3) * pick(20) }, input));
    expect(JSON.parse(decompress(transmit(JSON.parse(compressor.compress(frame).json))))).toEqual(frame);
  }
});

test('a page that reconnects reads the new connection’s frames', () => {
  const decompress = frameDecompressor();
  for (const value of ['an earlier connection', 'a later connection']) {
    const frame = frameOf([value, value]);
    expect(JSON.parse(decompress(JSON.parse(new FrameCompressor().compress(frame).json)))).toEqual(frame);
  }
});

test('a frame like the one before takes a fifth of its size', () => {
  const heartbeat = (at: number) => frameOf([at, 7, 1, 'n3', at, { kind: 'heartbeat', term: 2, commit: 40 }]);
  const compressor = new FrameCompressor();
  compressor.compress(heartbeat(1000));
  const size = Buffer.byteLength(JSON.parse(compressor.compress(heartbeat(1100)).json));
  expect(size).toBeLessThan(JSON.stringify(heartbeat(1100)).length / 5);
});

test('a message that its sender may still change is serialized afresh', () => {
  const [compressor, decompress] = [new FrameCompressor(), frameDecompressor()];
  const message = { count: 0 };
  for (; message.count < 2; message.count++) {
    const frame = frameOf([freeze({ batch: 'x'.repeat(400) }), message]);
    expect(JSON.parse(decompress(JSON.parse(compressor.compress(frame).json)))).toEqual(frame);
  }
});
