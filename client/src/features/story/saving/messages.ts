import { defineMessages } from '#shared/text/define-messages.ts';

/** Keeping a story, and coming back to it. */
export const t = defineMessages({
  save: 'Save my class',
  'save.alone': 'Save the story of your game',
  saveClass: 'Save the class',
  saving: 'Preparing the file…',
  footer: 'Saved from Quorum Call. This file needs no network.',
  choose: 'Choose an answer to read on.',
  classVoted: 'How the class voted',
  'slides.line': 'Your teacher’s slides, not in this file: {title}',
  'slides.repeated':
    '{count, plural, one {Slide {numbers} was} other {Slides {numbers} were}} shown again here. See above.',
  slide: 'Slide {number}',
  'slide.text': 'Text of slide {number}',
  'slide.notDrawn': 'Slide {number} is missing from this file.',
  watch: 'Watch my class',
  'watch.alone': 'Watch your game again',
  watchClass: 'Watch the class',
  'started.title': 'Check your downloads',
  'started.text': 'Look for <name>{file}</name>. It opens without a network.',
  'started.missing':
    'No file? Browsers inside apps such as WeChat may block downloads. Use your usual browser.',
  'empty.title': 'Nothing to save yet',
  'empty.text': 'Each round and lesson is added after its result.',
  'failed.title': 'Couldn’t prepare the file',
  'failed.text': 'Nothing was saved. Check your connection, then try again.',
  'refused.title': 'You no longer have access',
  'refused.text': 'Nothing was saved. Your link was revoked, or your part in this class was removed.',
  'link.get': 'Get a link for another browser',
  'link.label': 'Link to your class',
  'link.text':
    'Open it in the other browser and save your class there, while your teacher’s server is still running. Anybody with this link can see your name, answers and marks, but cannot vote as you.',
  'link.shared':
    'The link stays in a browser’s history. On a shared computer, use a private window, or revoke it afterwards.',
  'revoke.open': 'Revoke link',
  'revoke.title': 'Revoke this link?',
  'revoke.text':
    'It stops working in every browser. Only the browser that you joined with can get a new one.',
  'revoke.cancel': 'Keep it',
  'revoke.confirm': 'Revoke it',
  'revoke.done': 'The link is revoked.',
  'revoke.failed': 'Couldn’t revoke the link. Check your connection, then try again.',
  'link.failed': 'Couldn’t get the link. Check your connection, then try again.',
  'link.invalid':
    'This link doesn’t work. Check that you copied all of it. A link stops working when it is revoked, its student is erased or its class expires.',
  earlierAnswers:
    'Any answers from before you last joined aren’t shown here. Your teacher keeps their marks.',
});
