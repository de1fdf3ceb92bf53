import { defineMessages } from '#shared/text/define-messages.ts';

/** A draft’s problems, in the terms of the forms. */
export const t = defineMessages({
  rule: 'rule',
  'fields.do': 'action',
  'fields.at': 'time',
  'fields.until': 'end',
  'fields.knobs': 'settings',
  'fields.groups': 'groups',
  'fields.expected': 'expected value',
  'fields.explains': 'explanation',
  'fields.explanation': 'explanation',
  'fields.faq.question': 'likely question',
  'fields.faq.answer': 'answer to a likely question',
  'fields.say': 'what to say',
  'fields.min': 'smallest answer',
  'fields.max': 'largest answer',
  unmarked: 'no answer is marked as right. Mark one.',
  unanswered: 'look at what happens in the run now, and say which answer is right.',
  sameText: 'answers {first} and {second} have the same text. Change one of them.',
  unsupported:
    '“{action}” is not available in {system} with this application. Choose another action, or remove the step.',
  afterEnd: 'this is after the end of the run, at {seconds} s. Move the step or the end.',
  tooEarly: 'must be at least {min} s, not {seconds} s.',
  tooLate: 'must be at most {max} s, not {seconds} s.',
  sceneEnd: 'must be after {after} s and at most {max} s, not {seconds} s.',
  notPlayedYet: 'must be at most {seconds} s, because the class has played no further.',
  stepNotShown: 'step {step} is in no scene. Add a scene after the question.',
  'lookalike.spaces':
    '“{key}” looks like “{earlier}” in step {step}, but differs in spaces. Spell them alike.',
  'lookalike.accents':
    '“{key}” looks like “{earlier}” in step {step}, but its accents are encoded differently. Spell them alike.',
  empty: 'this is empty. Enter some text.',
  emptyList: 'this list is empty. Add at least one item.',
  tooLong: 'this is {length} characters long. Shorten it to {max} or fewer.',
  untrue:
    'its outcome is not true when bots play the lesson. Rewrite it and confirm the slide, or remove it.',
  wrongChoices:
    '{count, plural, =0 {none of their rules holds} one {the rule of choice {right} holds} other {the rules of choices {right} hold together}}, but choice {expected} is marked. Say which answer is right, or change the rules.',
});
