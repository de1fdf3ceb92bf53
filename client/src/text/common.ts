import { unreachable } from '../../../shared/base/assert.ts';
import type { ResumeError } from '../../../shared/wire/resume-error.ts';
import type { ConnectionRefusal, RefusalCode } from '../../../shared/wire/refusals.ts';

/** Words of every page. */
export const common = {
  product: 'Quorum Call',
  loadFailed: 'Couldn’t load this page. Check your connection, then try again.',
  reload: 'Reload the page',
  close: 'Close',
  notifications: 'Notifications',
  group: (name: string) => (/^group\b/i.test(name) ? name : `Group ${name}`),
  noGroup: 'No group',
  theme: 'Appearance',
  themes: { auto: 'Match device', light: 'Light', dark: 'Dark' },

  /** A replica's role in plain words. Roles that are not here are shown as the protocol names them. */
  role: (role: string): string => ROLES[role] ?? role.charAt(0).toUpperCase() + role.slice(1),

  /** The state of the real connection between this device and our server. Never about the exercise. */
  connection: {
    live: 'live',
    connecting: 'connecting',
    offline: 'offline',
    stopped: 'stopped',
    lost: 'Connection lost. This is not part of the exercise. Reconnecting…',
    draining: 'The server is restarting. You’ll be back in a moment…',
    back: 'Reconnected. You’re up to date.',
    unreachable: 'Can’t reach the server. Trying again…',
    test: 'Test my connection',
  },

  refused: {
    'no-room': 'There is no classroom with this code.',
    'not-allowed': 'This link or device doesn’t have access.',
    reload: 'There is a newer version of this page. Please reload.',
    ended: 'This classroom has ended.',
    crowded: 'The server is full at the moment. Trying again…',
  } satisfies Record<ConnectionRefusal, string>,

  stuck: 'This class can’t be resumed',
  /** Why a class that has not ended lets nobody in: the sentence after `stuck`. */
  resumeError: (resumeError: ResumeError): string => {
    switch (resumeError.kind) {
      case 'damaged':
        return `Its recording is damaged at line ${resumeError.line}.`;
      case 'version':
        return 'It was recorded by a newer version of Quorum Call.';
      case 'swapped':
        return 'Its file contains the recording of a different class.';
      case 'unwritable':
        return 'The server has no permission to write to its recording.';
      case 'people':
        return 'Its list of students is missing, damaged or from a newer version.';
      case 'unplayable':
        return 'Its recording is incompatible with this version of Quorum Call.';
      default:
        return unreachable(resumeError);
    }
  },

  /** Reasons why a request was refused. None of these changed anything. */
  refusal: {
    malformed: 'The server couldn’t understand the request. Nothing was changed.',
    'not-allowed': 'You don’t have permission to do that. Nothing was changed.',
    'too-fast': 'Too many requests. Wait a second, then try again.',
    refused: 'That isn’t possible right now. Nothing was changed.',
    full: 'This classroom is full. Ask your instructor to add more nodes.',
    locked: 'This classroom is locked. Ask your instructor to unlock it.',
    blocked: 'Your instructor blocked this device.',
    'no-seat': 'You don’t have a seat in this classroom. Join again.',
    ended: 'This classroom has ended.',
    'cannot-record':
      'The server can’t write the recording, so it is rejecting all requests. Tell your instructor.',
    internal: 'Something went wrong on the server. Nothing was changed.',
    offline: 'Your device is not connected. Nothing was sent.',
    'no-answer': 'No answer from the server yet.',
    'too-large': 'That is too long to send. Nothing was sent.',
  } satisfies Record<RefusalCode | 'offline' | 'no-answer' | 'too-large', string>,
} as const;

const ROLES: Readonly<Record<string, string | undefined>> = {
  leader: 'Leader',
  follower: 'Follower',
  'pre-candidate': 'Pre-candidate',
  candidate: 'Candidate',
  looking: 'Looking for a leader',
  client: 'No local copy',
  rollback: 'Rolling back',
  startup: 'Starting up',
  down: 'Down',
};

/** Words that no phone of a student needs: they stay out of its page. */
export const pages = {
  loading: 'Loading…',
  copy: 'Copy',
  copied: 'Copied',
  selected: 'Selected. Copy it with the keyboard or a long press.',
  tryAgain: 'Try again',
  notFoundTitle: 'Page not found',
  notFoundText: 'Check the address, or go to the home page.',
  toStart: 'Go to the home page',
} as const;
