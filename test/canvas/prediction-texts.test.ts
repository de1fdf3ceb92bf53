import { expect, test } from 'vitest';
import { predictionTexts } from '#client/src/features/boards/canvas/prediction/texts.ts';
import { onQuestion } from '#client/src/net/on-question.ts';
import { Reason, StrokeRule } from '#shared/boards/canvas/prediction.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { reasonText } from '#shared/teaching/guidance/canvas-prediction/reason-text.ts';
import { canvasQuestion, premiseOf } from '#shared/teaching/guidance/canvas-question.ts';
import {
  fullRule,
  premiseStatements,
  ruleSentences,
} from '#shared/teaching/guidance/stroke-rule/rule-statements.ts';

const STORED = {
  text: 'Stored text',
  choices: ['a', 'b', 'c', 'd'],
  right: [0, 1, 0, 0],
  why: 'Stored reason',
};
const kindsOf = (variant) => variant.options.flatMap(({ entries: { kind } }) => kind.options ?? kind.literal);

function start(system: string, more = {}) {
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
  const script = { system, workload: 'canvas', seed: 1, nodes: 5, groups, until: 1, steps: [], ...more };
  return createSimulation(compileScript(script).header);
}

const textsOf = (simulation) =>
  predictionTexts({ ...STORED, prediction: { premise: premiseOf(simulation), reason: null } });

test.each(CANVAS_SETUPS)(
  'the prediction of $id is short and has no term that the class has yet to meet',
  ({ system }) => {
    const { rule, question, choices } = textsOf(start(system));
    expect(rule).toHaveLength(2);
    expect([...rule, question].join(' ').length).toBeLessThanOrEqual(180);
    for (const choice of choices) expect(choice.length).toBeLessThanOrEqual(32);
    expect([...rule, question, ...choices].join(' ')).not.toMatch(
      /vector|clock|quorum|timestamp|replica|version|conditional|partition/i,
    );
  },
);

test.each(CANVAS_SETUPS)('the prediction of $id is stored in the words that students see', ({ system }) => {
  const { rule, question, choices } = textsOf(start(system));
  const stored = canvasQuestion(start(system), 1);
  expect(stored.text).toBe([...rule, question].join(' '));
  expect(stored.choices.map(({ text }) => text)).toEqual(choices);
});

test('a prediction counts voters, not nodes', () => {
  expect(textsOf(start('etcd', { knobs: { learners: 2 } })).rule.at(-1)).toBe(
    'A has 2 voting nodes and B has 1.',
  );
});

test('stored counts of 1,000 or more have no separator, as in every release', () => {
  const sides = [
    { name: 'A', voters: 1000 },
    { name: 'B', voters: 2000 },
  ] as const;
  const sentences = kindsOf(StrokeRule.entries.needs).flatMap((kind) => {
    const rule = { write: 'none', needs: { kind, count: 1000, of: 3000 }, heal: 'unsettled' } as const;
    return ruleSentences(premiseStatements({ rule, sides }));
  });
  expect(sentences).toContain('A has 1000 nodes and B has 2000.');
  const reasons = kindsOf(Reason).map((kind) =>
    reasonText({ kind, count: 1000, side: 'A', voters: 1000, of: 3000 }),
  );
  expect(reasons).toContain('This time, 1000 strokes waited or were not served.');
  expect([...sentences, ...reasons].filter((text) => /\d,\d/.test(text))).toEqual([]);
});

test('every rule and every reason has its sentences', () => {
  const { write, needs, heal, exception } = StrokeRule.entries;
  const rule = { write: 'none', needs: { kind: 'owner' }, heal: 'unsettled' };
  const rules = [
    ...write.options.map((one) => ({ ...rule, write: one })),
    ...heal.options.map((one) => ({ ...rule, heal: one })),
    ...exception.wrapped.options.map((one) => ({ ...rule, exception: one })),
    ...kindsOf(needs).flatMap((kind) =>
      [0, 1, 2].map((count) => ({ ...rule, needs: { kind, count, of: 3 } })),
    ),
  ];
  for (const statements of rules.map(fullRule))
    expect(ruleSentences(statements)).toHaveLength(statements.length);
  for (const kind of kindsOf(Reason))
    expect(reasonText({ kind, count: 2, side: 'A', voters: 2, of: 5 })).toMatch(/^[A-Z2].* .*\.$/);
});

test('a question without facts keeps its stored text', () => {
  const stored = { rule: [], question: STORED.text, reason: STORED.why };
  expect(predictionTexts(STORED)).toEqual({ ...stored, choices: STORED.choices });
  expect(predictionTexts({ ...STORED, prediction: { premise: null, reason: null } })).toMatchObject(stored);
});

test('facts are attached only to the question that they were sent for', () => {
  const handlers = {};
  const seen = [];
  const connection = { on: (event, handler) => ((handlers[event] = handler), () => delete handlers[event]) };
  const stop = onQuestion(connection, (question) => seen.push(question));
  const prediction = { premise: null, reason: { kind: 'untested' } };
  handlers['prediction']({ question: 1, prediction });
  for (const question of [{ number: 1 }, { number: 2 }, null]) handlers['question']({ question });
  expect(seen).toEqual([{ number: 1, prediction }, { number: 2 }, null]);
  stop();
  expect(handlers).toEqual({});
});
