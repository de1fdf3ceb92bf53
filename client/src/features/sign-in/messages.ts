import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  title: 'Teacher sign-in',
  why: 'This needs the teacher password. Whoever runs this server can give it to you.',
  students:
    'Students don’t need a password. To see your class’s replays, use the browser that you joined with.',
  password: 'Teacher password',
  signIn: 'Sign in',
  signOut: 'Sign out',
  unreachable: 'Couldn’t reach the server. Check your connection and try again.',

  recover: 'Recover the private link',
  recoverText:
    'This creates a new private link for the class. Once you open its console, the old link stops working and anyone who is teaching with it is disconnected.',
  recoverConfirm: 'Create a new link',
  askOperator: 'Lost the private link? Whoever runs this server can create a new one.',
});
