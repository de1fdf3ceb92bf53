import { describe, expect, test } from 'vitest';
import { decodeFile, FILE_BYTES_MAX, textOfFile } from '#shared/base/file-text.ts';
import { readImported } from '#shared/recording/imported.ts';
import { readRecording } from '#shared/recording/read.ts';
import { headerFor, recordSome, textOf } from '../support/recordings.ts';

const text = textOf(recordSome(headerFor('etcd', 3, 9), 900, 300));
const whole = readRecording(text).recording;
const lines = text.trimEnd().split('\n');

const open = (saved: string | Uint8Array) => readImported(decodeFile(Buffer.from(saved)));
const spaced = (line: string) => JSON.stringify(JSON.parse(line), null, 1).replaceAll('\n', ' ');

describe('a recording that an editor saved again', () => {
  test.each([
    ['with a byte order mark', `\uFEFF${text}`, []],
    ['in UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le'), []],
    ['in big-endian UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(), []],
    ['with the line ends of Windows', text.replaceAll('\n', '\r\n'), ['different line endings']],
    ['with an empty last line', `${text}\n`, ['blank lines']],
    ['with spaces after the last line', `${text}  `, ['blank lines']],
    ['without its last line end', text.trimEnd(), []],
    ['with an empty line between any two', lines.join('\r\n\r\n'), ['different line endings', 'blank lines']],
    ['with other spaces in its JSON', lines.map(spaced).join('\n'), ['different whitespace']],
  ])('%s says what it said', (_, saved, repairs) => {
    expect(open(saved)).toMatchObject({ recording: whole, damage: null, repairs });
  });

  const third = lines.findIndex((line) => line.includes('"seq":3') && line.includes('"entry"'));
  const said = 'breaks the hash chain';

  test.each([
    [
      'a changed line',
      lines.with(third, lines[third]?.replace('"at":', '"at":1') ?? ''),
      `${said}: it was changed`,
    ],
    ['a missing entry', lines.toSpliced(third, 1), `${said}: entry 3 is missing`],
    ['a missing pair', lines.toSpliced(third, 2), `${said}: entries 3 to 4 are missing`],
  ])('%s is named, with its line in the file', (_, edited, message) => {
    const { damage } = open(`\n\n${edited.join('\r\n')}`);
    expect(damage).toMatchObject({ line: third + 3, torn: false });
    expect(damage?.message).toContain(message);
  });

  test('another encoding is named, and does not hide where the damage is', () => {
    const saved = Buffer.from(text);
    saved[text.indexOf('"key":"') + 7] = 0xfc;
    expect(open(saved).damage).toMatchObject({
      message: expect.stringContaining('not valid UTF-8') as string,
    });
  });

  test.each([
    ['{\n  "system": "etcd",\n  "steps": []\n}', 'a script, not a recording: run it with `simulate`'],
    [
      '{"client":1,"op":"read","out":1,"call":1,"ret":2}',
      'a history, not a recording: check it with `check`',
    ],
  ])('another file of this program is named: %s', (other, message) => {
    expect(open(other)).toMatchObject({
      recording: null,
      damage: { line: 1, message: `is ${message}` },
    });
  });

  test('a file that was cut short is torn as ever, whatever its line ends', () => {
    expect(open(text.slice(0, -9).replaceAll('\n', '\r\n')).damage).toMatchObject({
      torn: true,
      line: lines.length,
    });
  });
});

describe('the bytes of a file', () => {
  test.each([
    [
      'UTF-16 without a mark',
      Buffer.from('{"a":1}', 'utf16le'),
      'UTF-16 without a byte order mark (see line 1)',
    ],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0]), 'is binary'],
    [
      'UTF-16 that was cut short',
      Buffer.from('\uFEFF\uFFFD\rab', 'utf16le').subarray(0, -1),
      'is not valid UTF-16 (see line 2)',
    ],
    [
      'an invalid byte after a real U+FFFD',
      Buffer.concat([Buffer.from('\uFFFD\r\n½\r\n'), Buffer.of(0xfd)]),
      'is not valid UTF-8 (see line 3)',
    ],
    ['Windows-1252', Buffer.from('{\n"ë"}', 'latin1'), 'is not valid UTF-8 (see line 2)'],
    ['a packed file', Buffer.from([0x1f, 0x8b, 8, 0]), 'is compressed: extract it first'],
  ])('%s is named', (_, bytes, message) => {
    expect(() => textOfFile(bytes)).toThrow(message);
  });

  test.each(['utf8', 'utf16le'] as const)(
    'a U+FFFD that a file in %s really contains is no error',
    (encoding) => {
      expect(textOfFile(Buffer.from('\uFEFFa\uFFFD½ý😽', encoding))).toBe('a\uFFFD½ý😽');
    },
  );

  test('what is too large is refused before it is decoded', () => {
    const bytes = { length: FILE_BYTES_MAX + 1 } as Uint8Array;
    expect(() => decodeFile(bytes)).toThrow('is too large: 257 MiB, and the limit is 256 MiB');
  });
});
