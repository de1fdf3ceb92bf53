import { unreachable } from '../../../../shared/base/assert.ts';
import type { ResumeError } from '../../../../shared/wire/resume-error.ts';
import type { LossPolicy } from '../../../../shared/engine/command.ts';
import type { BotLoad } from '../../../../shared/wire/watch.ts';
import type { Announcement } from './state/fault-announcer.ts';
import { common } from '../../text/common.ts';
import { faultText } from '../../text/faults.ts';

/** Text for the console, except for its panels. */
export const consoleWords = {
  pageTitle: (code: string): string => `${code} · Console · Quorum Call`,
  reconnected: 'Connected again. Your last action was not sent: try it again.',
  opening: 'Opening the classroom…',
  unreachable: 'Can’t reach the server. Retrying…',
  accessError: {
    noSecretTitle: 'This page is for the instructor',
    noSecret:
      'This browser doesn’t have the instructor key for this room. Open the private link you were given when you opened the classroom.',
    wrongTitle: 'Wrong instructor key',
    wrong: 'The instructor key in this link is wrong or out of date. Open the most recent private link.',
    noRoomTitle: (code: string): string => `No room with code ${code}`,
    noRoom: 'Check the code. If this was your class, find it under Recordings, which shows what is missing.',
    manage: 'Results, export and deletion',
    endedTitle: 'This class has ended',
    ended: 'Its recording can be replayed.',
    /** `id`: the recording ID, if the server reported it. */
    remedy: (resumeError: ResumeError, id: string | null): string => {
      const file = `${id ?? 'ID'}.jsonl`;
      switch (resumeError.kind) {
        case 'damaged':
          return `Restore ${file} from a backup if you have one. The replay shows the class up to that line.`;
        case 'version':
          return 'Run that version of the server again.';
        case 'swapped':
          return `Find the correct ${file}, and restore the original names of both files.`;
        case 'unwritable':
          return `Give the server write permission for ${file}.`;
        case 'people':
          return `Restore ${id ?? 'ID'}.people.json, or run the version that wrote it.`;
        case 'unplayable':
          return 'See the server log for where it fails.';
        default:
          return unreachable(resumeError);
      }
    },
    comesBack: 'This page and all phones will reconnect automatically once the class can resume.',
    reloadTitle: 'The console has been updated',
    reload: 'The server was updated since this page was loaded.',
    reloadButton: 'Reload this page',
    replay: 'Open the replay',
    home: 'Open a new classroom',
    noKeyInText: 'No key found. Paste the whole private link.',
    recordings: 'Recordings',
    paste: 'Private console link or key',
    pasteButton: 'Use this key',
  },
  gone: {
    superseded: 'This console is now open in another tab or on another device.',
    rotated:
      'The instructor key was changed on another console, so this one can no longer control the class. Open the new private link.',
    draining: 'The server is restarting. This page will reconnect automatically.',
    ended: 'The class has ended.',
    flooding: 'The server disconnected this console because it sent too many requests.',
    other: 'The server closed this console.',
    reopen: 'Use it here',
  },
  joinCard: {
    title: 'Join',
    address: 'Address in the QR code',
    addressHelp: 'Students must be able to reach this address from their network.',
    onlyHere:
      'This address works only on this computer. Connect to a network, or open this page at an address that other devices can reach.',
    qr: (url: string): string => `QR code of ${url}`,
    noAddress: 'The server’s address is not known yet.',
  },
  links: {
    title: 'Links and keys',
    join: 'For students',
    screen: 'For the wall',
    manage: 'Name, keep or export this class',
    privateTitle: 'Your private console link',
    privateWarning: 'Anybody with this link has full control of the class. Don’t show it on the wall.',
    shown: 'The link is shown only once in this browser. Change the key to get a new one.',
    rotate: 'Change the instructor key',
    rotateText: 'This creates a new private link. Other consoles will lose control of the class.',
  },
  recovery: {
    title: 'Keep your private link',
    text: 'It brings you back to this console. Do not show it on the wall.',
    show: 'Show',
    done: 'I have saved it',
  },
  lock: {
    locked: 'This classroom is locked.',
    text: 'Locking keeps new students out. Students who have already joined can stay and reconnect.',
  },
  kill: {
    open: 'Kill the real server',
    ask: 'The cluster on the wall is simulated, but the server running this class is real. Ask the class first: what happens to your nodes and your writes if that server dies now?',
    sees: 'Screens will freeze for a few seconds, then resume with every acknowledged operation intact. The wall names the three mechanisms behind this failover:',
    parts: [
      [
        'A lease:',
        'the server owns this class for four seconds at a time. If it stops renewing the lease, another server can take over.',
      ],
      ['A fencing token:', 'each new owner gets a new token. The store rejects writes from earlier owners.'],
      [
        'A log:',
        'every command is logged before it is acknowledged, so the next owner can rebuild the same state.',
      ],
    ],
    others: 'Other classes on that server will fail over too.',
    confirm: 'Kill it',
    cancel: 'Cancel',
  },
  end: {
    title: 'End this class?',
    text: 'This ends the class permanently for every student. The recordings are kept.',
    confirm: 'End the class',
    cancel: 'Cancel',
  },
  marking: {
    unmarked: 'Answered, but not marked yet:',
    mark: 'Mark these answers',
    ifMarked: 'If the right answer is known, they count in the gradebook and students can see it.',
    ifNotMarked: 'They will get no marks, and you cannot mark them later.',
  },
  podium: {
    title: 'Podium',
    hidden: 'The wall shows what the class learned, without names.',
    shown: 'The wall shows the names of the students with the most right answers.',
    show: 'Show the podium',
    hide: 'Hide the podium',
  },
  undo: {
    button: 'Undo',
    named: (what: string): string => `Undo last: ${what}`,
    nothing: 'There is nothing to undo.',
    heal: 'Healed the network',
    move: (node: string, group: string): string => `Moved ${node} to ${group}`,
  },
  cutting: {
    title: 'Cut',
    text: 'Creates a network partition: no messages get from one side to the other.',
    off: (group: string): string => `${group} from all others`,
    apart: 'All groups from each other',
  },
  keys: {
    space: 'Space',
    title: 'Keyboard shortcuts',
    switch: 'Single-key shortcuts',
    switchText:
      'Shortcuts are disabled while you type in a field. Turn them off here if you use voice control.',
    hold: 'Pause or resume time',
    step: 'Next event, while time is paused',
    slower: 'Slower',
    faster: 'Faster',
    cut: 'Cut the links between groups',
    heal: 'Heal all links',
    join: 'Show the QR code for joining',
    names: 'Names on the wall',
    lock: 'Lock or unlock the classroom',
    undo: 'Undo the last fault, heal or move',
    help: 'Show this list',
  },
  problem: (why: string): string =>
    `The server can’t write the recording, so it is rejecting all commands: ${why}`,
  policy: {
    title: 'When a student’s browser loses its connection',
    keep: ['Keep', 'The node keeps running without its student.'],
    pause: ['Pause', 'The node is paused, with its state intact, until the browser reconnects.'],
    crash: ['Crash', 'The node crashes, and restarts from disk when the browser reconnects.'],
  } satisfies Record<LossPolicy | 'title', string | readonly [string, string]>,
  bots: {
    title: 'Bots',
    off: 'Off',
    slow: 'Slow',
    busy: 'Busy',
    text: 'Nodes without a student read and write automatically.',
  } satisfies Record<BotLoad | 'title' | 'text', string>,
  picture: 'The cluster',
  notReady: 'Nothing to show yet.',
  pictureFailed: 'Couldn’t draw the picture. The class is still running.',
  drawAgain: 'Redraw',
  stopped: (why: string): string => `This console has stopped updating: ${why}`,
} as const;

/** The message for a refusal. Strips the field name that starts the server's reason. */
export function refusalText(code: keyof typeof common.refusal, message: string): string {
  if (code !== 'refused' || message === '') return common.refusal[code];
  const reason = message.replace(/^[\w.]+: /, '');
  return `Couldn’t do that: ${reason}.`;
}

/** The text of a screen-reader announcement. */
export function announcementText(announcement: Announcement): string {
  switch (announcement.kind) {
    case 'fault':
      return `${faultText(announcement.fault.what)}.`;
    case 'undone':
      return `Undone: ${faultText(announcement.fault.what)}.`;
    case 'whole':
      return 'All faults have been cleared.';
    case 'leader':
      return announcement.node === null
        ? 'There is no leader now.'
        : `${announcement.node} is now the leader.`;
    case 'held':
      return announcement.paused ? 'Time is paused.' : 'Time has resumed.';
    default:
      return unreachable(announcement);
  }
}
