import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  languages: 'Languages',
  languagesText: 'Translations are saved in the lesson file, and travel in its links.',
  writtenIn: 'The lesson is written in',
  change: 'Change',
  addLanguage: 'Add a language, by name or tag',
  example: 'French, or pt-BR',
  add: 'Add',
  addNamed: 'Add {language}',
  noLanguage: 'Enter a language, such as French, or its tag, such as fr.',
  unknownLanguage:
    'The editor knows no language called “{text}”. Check the spelling, or try its English name or its tag.',
  countryCode: '“{text}” is the code of a country ({country}), not of a language.',
  countryOrLanguage:
    '“{text}” stands for both a country ({country}) and a language ({language}). Which language do you mean?',
  countryOrRareLanguage:
    '“{text}” stands for both a country ({country}) and a rare language. Which language do you mean?',
  unnamedTag: 'This browser has no name for “{text}”. Check that it is the tag that you mean.',
  useLanguage: 'Use {language} ({tag})',
  useTag: 'Use {tag} anyway',
  isOwn: 'The lesson is written in {language}. Choose another language.',
  isTranslation: 'The lesson has a translation into {language}. Remove that first.',
  tooManyLanguages: 'A lesson can have at most {max} translations. Remove one first.',
  shown: 'Translation',

  title: '{from} to {language}',
  progress:
    '{left, plural, =0 {All {total} lines are translated.} one {# of {total} lines is left. It is shown in {from}.} other {# of {total} lines are left. They are shown in {from}.}}',
  englishPages: 'Buttons, menus and automatic captions are not available in {language}, and stay English.',
  onlyUntranslated: 'Show only untranslated lines',
  remove: 'Remove {language}',
  removed: 'The {language} translation was removed. Undo brings it back.',
  builtInText:
    'A built-in lesson has a translation of {count} of these lines. It was written by a language model, so read it before you use it in class.',
  useBuiltIn: 'Use the built-in translation',
  problem: 'The translation {problem}.',
  dropped: 'The original has {details}, and the translation does not. Check that this is intended.',

  changed: 'The original has changed. It was:',
  earlier: 'Its translation was:',
  reuse: 'Use this translation',
  discard: 'Discard',
  outdated: 'Lines that the lesson no longer has',
  outdatedText: 'Copy what you still need. Students never get these.',
  discardAll: 'Discard all',

  export: 'Export .po',
  import: 'Import .po',
  imported: 'Imported {count, plural, one {# line} other {# lines}} from {file}.',
  importedReplaced:
    '{count, plural, one {This replaced # existing translation. Undo brings it back.} other {This replaced # existing translations. Undo brings them back.}}',
  importedRegion: 'The file is in {found}, but was imported as {wanted}.',
  importedFuzzy:
    '{count, plural, one {# entry is marked fuzzy and was} other {# entries are marked fuzzy and were}} left out.',
  importedOutdated:
    '{count, plural, one {# entry is} other {# entries are}} for lines that the lesson no longer has. Review them below.',
  refused: 'Couldn’t import {file}: {reason}.',
  'po.unreadable': 'it {problem}',
  'po.compiled': 'it is a compiled .mo file. Choose the .po file, which is usually in the same folder',
  'po.lengthLimit': 'At most {max} characters.',
  'po.tooLarge': 'it is larger than {max} MiB',
  'po.garbled':
    'line {line} has garbled characters, as when UTF-8 and Windows-1252 are mixed up. Retype them, and save the file as UTF-8',
  'po.empty': 'it has no entries. Choose a .po file that was exported here',
  'po.syntax':
    'line {line} is not valid in a .po file. It should begin with msgid, msgstr, # or a quotation mark',
  'po.quotes':
    'the text in line {line} must stand between straight quotation marks, with \\" for each one inside it',
  'po.escape':
    'line {line} has the unknown escape {escape}. Write the character itself, or \\\\ for a backslash',
  'po.incomplete': 'the entry in line {line} needs one msgid and one msgstr',
  'po.conflict': '{line} is translated twice, in different ways. Keep one of them',
  'po.otherLanguage':
    'its header says that it is in {found}, not {wanted}. Add {found} and import it there, or correct the header’s Language',
  'po.otherLesson':
    'it seems to belong to another lesson. This one has {count} of its {total, plural, one {# line} other {# lines}}',
  'po.tooManyLines': 'the translation would have {count} lines, and the limit is {max}',

  'group.question': 'Title and question',
  'group.explanation': 'Explanation and notes',
  'group.names': 'Names on the slides',
  'group.script': 'Keys and values in the pictures',
  'label.headline': 'The answer in one sentence',
  'label.solution': 'How to reach the goal',
  'label.term.name': 'Key term',
  'label.term.definition': 'Its definition',
  'label.apply.question': 'The new case',
  'label.apply.explains': 'Why the right answer is right',
  'label.labels': 'Name of {name}',
  'label.runs': 'Name of a run',
  'label.score.ok': 'Successful requests',
  'label.score.fail': 'Requests not served',
  'label.score.damage': 'Damage',
  'label.script': 'Key, value or group',
  'slide.body': 'Text under the caption',
  'slide.caption': 'Caption',
  'slide.outcome': 'Outcome',
  'slide.given': 'Fact in view during the vote',
  'slide.options': 'Option',
  'slide.reason': 'Why the result came about',
  'slide.takeaway': 'Summary in one sentence',
  'slide.label': 'Name of the round',
  'slide.cards.button': 'Card button at {name}',
  'slide.cards.prompt': 'Card text at {name}',
  'slide.checks.label': 'Compared by',
  'slide.checks.yes': 'If it holds',
  'slide.checks.no': 'If it does not',
  'slide.explanation': 'Explanation for students',
  'slide.say': 'What to say',
  'slide.faq.question': 'A likely question',
  'slide.faq.answer': 'Your answer',
});
