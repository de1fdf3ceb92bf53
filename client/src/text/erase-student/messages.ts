import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  open: 'Erase',
  title: 'Erase this student?',
  text: 'This removes {name} from the class, and permanently erases their name, student ID and marks. If they joined more than once, erase their other entries on the class’s page.',
  cancel: 'Keep the marks',
  confirm: 'Erase the student',
  done: '{name} was erased.',
});
