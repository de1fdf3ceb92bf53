import ts from 'typescript';
import { commentsOf, type Fault, type ProjectFile, isCode, isIn, lineOf, walk } from './tidy-source.ts';

export type HygieneTable = {
  readonly tests: readonly string[];
};

export function checkHygiene(file: ProjectFile, table: HygieneTable): Fault[] {
  return [
    ...checkFileName(file),
    ...checkComments(file),
    ...checkAny(file),
    ...(isIn(file.path, table.tests) ? checkFocus(file) : []),
  ];
}

/** Text outside a catalogue cannot be translated. */
function checkFileName({ path }: ProjectFile): Fault[] {
  if (!/[/-]words\.ts$/.test(path)) return [];
  const message = "put text in the folder's messages.ts, and name other code for its job";
  return [{ path, line: 1, rule: 'words-file', message }];
}

const LEFTOVER = /\b(?:TODO|FIXME|XXX)\b/;
const DIRECTIVE = /(?:es|ox)lint-disable/;

function checkComments(file: ProjectFile): Fault[] {
  if (!LEFTOVER.test(file.text) && !DIRECTIVE.test(file.text)) return [];
  return commentsOf(file).flatMap(({ line, text }) => {
    const faults: Fault[] = [];
    const leftover = LEFTOVER.exec(text)?.[0];
    if (leftover !== undefined) {
      const message = `${leftover}: do it, or write down what is so and why`;
      faults.push({ path: file.path, line, rule: 'leftover', message });
    }
    const directive = DIRECTIVE.exec(text)?.[0];
    if (directive !== undefined) {
      const message = `${directive}: change the code, or the rule for everybody`;
      faults.push({ path: file.path, line, rule: 'eslint-disable', message });
    }
    return faults;
  });
}

/** Unlike the word in a sentence, the type follows punctuation, a line break or a keyword. */
const MAY_BE_ANY = /(?:[^\w\s]|\n|\b(?:as|extends|in|is|keyof|readonly|satisfies))\s*any\b/;

function checkAny(file: ProjectFile): Fault[] {
  if (!isCode(file) || !MAY_BE_ANY.test(file.text)) return [];
  const faults: Fault[] = [];
  walk(file, (node) => {
    if (node.kind !== ts.SyntaxKind.AnyKeyword) return;
    faults.push({
      path: file.path,
      line: lineOf(node),
      rule: 'any',
      message: 'any: say what it is, or unknown and parse it',
    });
  });
  return faults;
}

/** A test that runs alone or not at all, left behind. `skipIf` with a reason stays possible. */
function checkFocus(file: ProjectFile): Fault[] {
  if (!isCode(file) || !/\.\s*(only|skip|todo)\b/.test(file.text)) return [];
  const faults: Fault[] = [];
  walk(file, (node) => {
    if (!ts.isPropertyAccessExpression(node) || !/^(only|skip|todo)$/.test(node.name.text)) return;
    if (!/^(test|it|describe|suite|bench)\b/.test(node.expression.getText())) return;
    const message = `${node.getText()}: every test runs`;
    faults.push({ path: file.path, line: lineOf(node), rule: 'focus', message });
  });
  return faults;
}
