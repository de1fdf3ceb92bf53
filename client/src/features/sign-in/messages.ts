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

  'operator.toList':
    'Do you run this server? To list every class, open the whole address that it printed in its terminal, or set a teacher password.',
  'operator.failed': 'Couldn’t sign you in',
  'operator.refused':
    'The address from the server’s terminal works in one browser only, and changes at each start. Open the latest one, or restart the server to get a new one.',
  'operator.optional':
    'You can teach and open your own classes without it. It is needed only to list every class, and to start internet sharing.',
  'operator.continue': 'Continue',

  recover: 'Recover the private link',
  recoverText:
    'This creates a new private link for the class. Once you open its console, the old link stops working and anyone who is teaching with it is disconnected.',
  recoverConfirm: 'Create a new link',
  askOperator: 'Lost the private link? Whoever runs this server can create a new one.',
});
