/** Text of a lesson that every page of a phone loads. */
export const lessonWords = {
  yourTurn: 'Your turn',
  defaultPrompt: 'Tap the button to send your request.',
  sending: 'Sending…',
  retrying: 'Not sent yet. Trying again…',
  back: 'Back to the lesson',
} as const;
