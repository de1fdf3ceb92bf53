import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseClassroomFile } from '#server/classrooms/state/file-format.ts';
import { anomaliesOf } from '#shared/checker/anomalies.ts';
import { checkParts } from '#shared/checker/check.ts';
import { CONSISTENCIES } from '#shared/checker/consistencies.ts';
import { toEdn } from '#shared/checker/formats/to-edn.ts';
import { HistoryError, MODELS } from '#shared/checker/history.ts';
import { partsOf } from '#shared/checker/parts.ts';
import { readHistory } from '#shared/checker/read-history.ts';
import { readImported } from '#shared/recording/imported.ts';
import { parseScript, ScriptError } from '#shared/simulate/script.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LessonError } from '#shared/teaching/checks/lesson-error.ts';
import { judged } from '../support/checker/judge-text.ts';
import { randomHistory } from '../support/checker/random-history.ts';
import { createChance } from '../support/runs.ts';

/** Mutations per file. Set MUTATIONS=20000 for more. */
const MUTATIONS = Number(process.env.MUTATIONS ?? 150);
const PIECES = [
  ...'"\\[]{}(),;:#\t\n\r -.0e\0é\ud800',
  ...[
    '#_',
    '#{',
    '##',
    'nil',
    'null',
    '[]',
    '{}',
    'true',
    '-1',
    '1e999',
    '9'.repeat(20),
    ':ok',
    ':fail',
    '__proto__',
  ],
];

const fixture = (name: string) => readFileSync(`test/fixtures/${name}`, 'utf8');

/** A file that is truncated, or has one to three pieces removed, inserted, replaced or repeated. */
function* mutations(original: string): Generator<string> {
  const chance = createChance(original.length);
  for (let round = 0; round < MUTATIONS; round++) {
    let text = original;
    for (let edits = 1 + chance(3); edits > 0; edits--) {
      const at = chance(text.length + 1);
      const [before, after] = [text.slice(0, at), text.slice(at)];
      const piece = PIECES[chance(PIECES.length)];
      const edited = [
        before,
        before + after.slice(1 + chance(12)),
        before + piece + after,
        before + after.slice(0, chance(80)) + after,
        before + after.replace(/\d+|nil|null/, piece),
        before + after.replace(/\[[^[\]]*\]/, piece),
      ];
      text = edited[chance(edited.length)];
    }
    yield text;
  }
}

describe('a damaged history gets a verdict, or an error with its line', () => {
  const samples = readdirSync('test/fixtures/histories').map((name) => [name, fixture(`histories/${name}`)]);
  const generated = MODELS.flatMap((model) => {
    const lines = [1, 2, 3, 4]
      .map((seed) => randomHistory(model, createChance(seed)))
      .sort((a, b) => b.length - a.length)[0];
    return [
      [`${model} as JSON lines`, lines.map((line) => JSON.stringify(line)).join('\n')],
      [`${model} as a JSON list`, JSON.stringify(lines, null, 1)],
      [`${model} as EDN`, toEdn(lines)],
    ];
  });
  const logged = fixture('histories/error-of-several-lines.txt').replace(/^(?=\d)/gm, 'INFO jepsen.print ');

  test.each([...samples, ...generated, ['jepsen.log', logged]])('%s', (_, original) => {
    let round = 0;
    for (const text of mutations(original)) {
      try {
        const parts = partsOf(readHistory(text).lines);
        checkParts(parts, CONSISTENCIES[round++ % 2 === 0 ? 0 : (round >> 1) % CONSISTENCIES.length]);
        for (const { history } of parts) anomaliesOf(history);
      } catch (error) {
        expect(error, JSON.stringify(text)).toBeInstanceOf(HistoryError);
        // Only a file that is not a history at all has no line number.
        if (error.at === null)
          expect(error.message).toMatch(/^is (?:not in a supported history format|a table|a ShiViz log)/);
        else expect(error.at).toBeLessThanOrEqual(text.split(/[\r\n{]/).length);
      }
    }
  });
});

test('a damaged script is read or refused', () => {
  for (const text of mutations(fixture('golden/etcd-1.script.json'))) {
    try {
      parseScript(text);
    } catch (error) {
      expect(error, JSON.stringify(text)).toBeInstanceOf(ScriptError);
    }
  }
});

test('a lesson with a key in Hindi is read, and a damaged copy is read or refused', () => {
  const original = fixture('key-in-hindi.json');
  expect(parseLesson(JSON.parse(original)).script.steps[0]).toMatchObject({ key: 'रंग' });
  for (const text of mutations(original)) {
    try {
      parseLesson(JSON.parse(text));
    } catch (error) {
      if (!(error instanceof SyntaxError)) expect(error, text).toBeInstanceOf(LessonError);
    }
  }
});

test('a damaged recording keeps the entries before the damage, and no others', () => {
  const original = fixture('golden/etcd-6.jsonl').split('\n').slice(0, 12).join('\n') + '\n';
  const { entries } = readImported({ text: original, invalidLine: null }).recording;
  for (const text of mutations(original)) {
    const { recording, damage } = readImported({ text, invalidLine: null });
    if (recording === null) expect(damage?.line).toBeGreaterThan(0);
    else expect(recording.entries).toEqual(entries.slice(0, recording.entries.length));
  }
});

test('a damaged people file is read or refused', () => {
  const original = fixture('releases/0.2.0/folder/mid-vote/data/2026-12-25-numak79p.people.json');
  const results = [...mutations(original)].map((text) => parseClassroomFile(text, '2026-12-25-numak79p'));
  expect(new Set(results.map((people) => people === null))).toEqual(new Set([true, false]));
});

/** At this length, quadratic work takes minutes and fails by the test's time limit. */
describe('long repetitive input takes linear time', () => {
  const STARTS = [
    '',
    '{:a ',
    '{:a "',
    '[\n{"a":"',
    '{"a":1234567890123456',
    '0\t:invoke\t:write\t',
    '0 :fail :cas ',
  ];

  test.each([
    ' ',
    '\n',
    'a',
    '0',
    '1.',
    '\\',
    '\\"',
    ';\n',
    ',',
    '#a ',
    '#_',
    '[',
    '{[',
    'a\t',
    'jepsen.util ',
    '\u001b[',
  ])('%j', (piece) => {
    for (const start of STARTS) {
      const text = `${start}${piece.repeat(300_000 / piece.length)}1!`;
      try {
        judged(text);
      } catch (error) {
        expect(error, start).toBeInstanceOf(HistoryError);
      }
    }
  });

  test('maps that are keys of maps', () => {
    const value = '{'.repeat(90) + '"a"' + ' 1}'.repeat(90);
    expect(judged(`0\t:invoke\t:write\t${value}`).verdict).toBe('vacuous');
  });
});
