import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { builtInLanguages } from '#translations';
import { runToCompletion } from '#shared/base/incremental.ts';
import { drawExam, shortageText, type Exam } from '#shared/exam/draw-exam.ts';
import { questionsJson } from '#shared/exam/formats/json.ts';
import { moodleXml } from '#shared/exam/formats/moodle.ts';
import { qtiPackage, qtiXml } from '#shared/exam/formats/qti.ts';
import { QUESTIONS_MAX, readRequest } from '#shared/exam/request.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { inScope, loadLanguage } from '#shared/text/scope.ts';
import {
  oneOf,
  parseArguments,
  ProgramError,
  reasonOf,
  runProgram,
  usageOf,
  type CommandHelp,
} from './support/program.ts';

const FORMATS = ['json', 'moodle', 'qti'] as const;
const WRITERS = {
  json: (exam: Exam): string => `${JSON.stringify(questionsJson(exam), null, 2)}\n`,
  moodle: moodleXml,
  qti: qtiXml,
};
const DEFAULT_COUNT = 10;

const MANUAL: CommandHelp = {
  name: 'questions',
  usage: ['[--skill ID]... [--level N] [--count N] [--seed S] [--format json|moodle|qti] [OPTIONS]'],
  text: `Generates different exam questions with their answers, and prints them as JSON, Moodle XML or QTI 1.2.

  --skill ID       can be repeated (default: all): ${SKILL_IDS.slice(0, 4).join(', ')},
                   ${SKILL_IDS.slice(4).join(', ')}
  --level N        1 to 4 (default: a mix of all four)
  --count N        1 to ${QUESTIONS_MAX}, shared evenly among the skills (default: ${DEFAULT_COUNT})
  --seed S         letters or digits (default: a random number). A seed repeats its questions only within
                   one generator version
  --format FORMAT  json (default), moodle or qti
  --output FILE    write the questions to this file in UTF-8, instead of printing them
  --zip FILE       with --format qti: write the ZIP file that Canvas imports, instead of printing its XML
  --title TEXT     the name of the quiz or category (default in a bank: Quiz, and a code for its questions)
  --language TAG   the language of the text, such as de (default: en)
  --help, --version

Exit status: 0 success, 2 invalid option, or a skill has too few cases.`,
};

await runProgram(MANUAL, async (args) => {
  const text = { type: 'string' } as const;
  const { values, positionals } = parseArguments(MANUAL, args, {
    skill: { type: 'string', multiple: true },
    level: text,
    count: text,
    seed: text,
    format: text,
    output: text,
    zip: text,
    title: text,
    language: text,
  });
  if (positionals.length > 0) throw new ProgramError(2, usageOf(MANUAL));
  const format = oneOf(FORMATS, values.format ?? 'json', 'format');
  if (values.zip !== undefined && format !== 'qti') throw new ProgramError(2, '--zip needs --format qti');
  if (values.zip !== undefined && values.output !== undefined)
    throw new ProgramError(2, 'use either --zip or --output');
  if (values.output?.toLowerCase().endsWith('.zip') === true)
    throw new ProgramError(2, '--output writes text; for a ZIP file, use --format qti --zip FILE');
  const languages = [SOURCE_LANGUAGE, ...builtInLanguages().map(({ tag }) => tag)];
  const language = oneOf(languages, values.language ?? SOURCE_LANGUAGE, 'language');
  const request = readRequest({
    skills: values.skill ?? SKILL_IDS,
    level: values.level ?? null,
    count: values.count ?? String(DEFAULT_COUNT),
    versions: '1',
    seed: values.seed ?? String(randomInt(2 ** 32)),
    title: values.title ?? '',
  });
  if ('problem' in request) throw new ProgramError(2, request.problem);

  const exam = runToCompletion(drawExam(request));
  if ('found' in exam) throw new ProgramError(2, `${exam.skill}: ${shortageText(exam)}`);
  await loadLanguage(language);
  const write = values.zip === undefined ? WRITERS[format] : qtiPackage;
  const content = inScope({ language }, () => write(exam));
  const file = values.zip ?? values.output;
  if (file === undefined) return content;
  try {
    writeFileSync(file, content);
  } catch (error) {
    throw new ProgramError(2, `${file}: ${reasonOf(error)}`);
  }
  return { file, questions: request.count, seed: request.seed };
});
