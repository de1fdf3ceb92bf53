import { unreachable } from '../../../shared/base/assert.ts';
import type { Obstacle } from '../../../shared/wire/obstacle.ts';
import type { LossPolicy } from '../../../shared/engine/command.ts';
import type { BotLoad } from '../../../shared/wire/watch.ts';
import type { Headline } from '../../../shared/analysis/situation.ts';
import type { News } from './announcer.ts';
import { clusterWords } from '../cluster/words.ts';
import { counted } from '../ui/format.ts';
import { common } from '../ui/words.ts';
import { faultText, sideName } from '../run/fault-words.ts';

/** The words of the instructor's console, without those of its panels. */
export const consoleWords = {
  title: 'Console',
  pageTitle: (code: string): string => `${code} · Console · Quorum Call`,
  opening: 'Opening the classroom …',
  unreachable: 'The server cannot be reached. Trying again …',
  door: {
    noSecretTitle: 'This page is for the instructor',
    noSecret:
      'This browser has no instructor key for this room. Open the private link that you were shown when you opened the classroom.',
    wrongTitle: 'This key does not open the room',
    wrong: 'The instructor key in this link is wrong or out of date. Open the newest private link.',
    noRoomTitle: (code: string): string => `No room with code ${code}`,
    noRoom:
      'Check the code. If this was your class, look for it among the recordings: it says there what is missing.',
    endedTitle: 'This class has ended',
    ended: 'Its recording can be replayed.',
    /** `id`: of its recording, where the server could say. */
    remedy: (obstacle: Obstacle, id: string | null): string => {
      const file = `${id ?? 'ID'}.jsonl`;
      switch (obstacle.kind) {
        case 'damaged':
          return `Put back a copy of ${file} if you have one. The replay shows the class up to that line.`;
        case 'version':
          return 'Start that version again.';
        case 'swapped':
          return `Look for the right ${file}, and give both files their own names.`;
        case 'unwritable':
          return `Give it the right to write to ${file}.`;
        case 'people':
          return `Put back ${id ?? 'ID'}.people.json, or start the version that wrote it.`;
        case 'unplayable':
          return 'The server’s log says where it stops.';
        default:
          return unreachable(obstacle);
      }
    },
    comesBack: 'As soon as the class can go on, this page and all phones come back by themselves.',
    reloadTitle: 'There is a newer console',
    reload: 'The server was updated since this page was loaded.',
    reloadButton: 'Reload this page',
    replay: 'Open the replay',
    home: 'Open a new classroom',
    noKeyInText: 'There is no key in this text. Paste the whole private link.',
    recordings: 'Recordings',
    paste: 'Private console link or key',
    pasteButton: 'Use this key',
  },
  gone: {
    superseded: 'This console was opened in another tab or on another device, and goes on there.',
    rotated:
      'The instructor key was changed on another console, so this one can no longer control the class. Open the new private link.',
    draining: 'The server is restarting. This page reconnects by itself.',
    ended: 'The class has ended.',
    flooding: 'This console sent too much at once, so the server disconnected it.',
    other: 'The server closed this console.',
    reopen: 'Use it here',
  },
  header: {
    server: (name: string): string => `on ${name}`,
    serverText: 'The server that has this class. If it is gone, another one takes the class over.',
    room: 'Room',
    join: 'Join at',
    wall: 'Open the wall',
    nextAct: 'Next act',
    ask: 'Ask',
    lessons: 'Lessons',
    people: 'Students',
    screens: 'Other screens',
    inClusters: (students: number, clusters: number): string =>
      `${counted(students, { one: 'student', other: 'students' })} in ${clusters} clusters`,
    inClustersText: 'students of all clusters',
    peopleText: 'students whose browser is connected, of all seats',
    recording: 'Recording',
    ended: 'Ended',
    clock: 'Virtual time',
    links: 'Links and keys',
    replay: 'Replay',
    end: 'End class',

    usually: 'usually called',
  },
  joinCard: {
    title: 'Join',
    address: 'Address in the code',
    addressHelp: 'Students must be able to reach this address from their network.',
    onlyHere:
      'Only this computer reaches this address. Join a network, or open this page at the address by which others reach the computer.',
    qr: (url: string): string => `QR code of ${url}`,
    noAddress: 'The server’s address is not known yet.',
  },
  links: {
    title: 'Links and keys',
    join: 'For students',
    screen: 'For the wall',
    privateTitle: 'Your private console link',
    privateWarning: 'Anybody with this link can do everything that you can. Do not show it on the wall.',
    shown: 'It was shown once in this browser. Change the key to get a new link.',
    rotate: 'Change the instructor key',
    rotateText: 'This makes a new private link. Other consoles can no longer control the class.',
  },
  recovery: {
    title: 'Keep your private link',
    text: 'It brings you back to this console. Do not show it on the wall.',
    show: 'Show',
    done: 'I have saved it',
  },
  lock: {
    locked: 'This classroom is locked.',
    text: 'Locking keeps new students out. Those who are in stay in and can come back.',
  },
  kill: {
    open: 'Kill the real server',
    ask: 'The cluster on the wall is simulated; the server that runs this class is real. Ask the class first: what becomes of your nodes and of what was written, if that server dies now?',
    sees: 'You will see screens stand still for a few seconds, and then go on with everything that was answered. Three things do it, and the wall names them:',
    parts: [
      [
        'A lease:',
        'the server has this class for four seconds at a time. When it stops renewing, another one may take it.',
      ],
      ['A token:', 'each taking has its own. The store refuses what an earlier owner still writes.'],
      [
        'A log:',
        'every command was written down before it was answered, so the next owner comes to the same state.',
      ],
    ],
    others: 'Other classes on that server move as well.',
    confirm: 'Kill it',
    cancel: 'Cancel',
  },
  end: {
    title: 'End this class?',
    text: 'Everything stops for good and every student’s screen says so. The recordings are kept.',
    confirm: 'End the class',
    cancel: 'Cancel',
  },
  podium: {
    title: 'Podium',
    hidden: 'The wall shows what the class learned, without names.',
    shown: 'The wall shows the names of the students with the most right answers.',
    show: 'Show the podium',
    hide: 'Hide the podium',
  },
  essentials: {
    title: 'Controls',
    hold: 'Hold',
    goOn: 'Go on',
    step: 'Step',
    stepText: 'Lets the next event happen while time is held.',
    stepOne: 'Lets the next event happen in the cluster in view, while time is held.',
    pace: 'Pace',
    slower: 'Slower',
    faster: 'Faster',
    paceText: (pace: string): string => `${pace} of real time`,
    cut: 'Cut',
    heal: 'Heal all',
    join: 'Join',
    names: 'Names',
    namesText: 'Names on the wall',
    lock: 'Lock',
    undo: 'Undo',
    undoNamed: (what: string): string => `Undo last: ${what}`,
    nothingToUndo: 'There is nothing to undo.',
    help: 'Keyboard shortcuts',
  },
  cutting: {
    title: 'Cut',
    text: 'Nobody on one side will hear anybody on the other.',
    off: (group: string): string => `${group} from all others`,
    apart: 'All groups from each other',
  },
  keys: {
    space: 'Space',
    title: 'Keyboard shortcuts',
    switch: 'Single-key shortcuts',
    switchText:
      'They are off while you type in a field. Switch them off here if you dictate to your computer.',
    hold: 'Hold time, or let it go on',
    step: 'Next event, while time is held',
    slower: 'Slower',
    faster: 'Faster',
    cut: 'Cut the groups apart',
    heal: 'Heal all links',
    join: 'Join card with QR code',
    names: 'Names on the wall',
    lock: 'Lock or unlock the classroom',
    undo: 'Undo the last fault, or healing',
    help: 'This list',
  },
  checklist: {
    title: 'First lesson',
    hide: 'Hide',
    show: 'Checklist',
    steps: {
      wall: ['Open the wall', 'Press “Open the wall” and drag the new window to the projector.'],
      students: ['Students join', 'They scan the code on the wall. Bots play every free seat.'],
      groups: ['Make groups', 'Drag nodes between groups, or use “Quick arrange” under Groups.'],
      cut: ['Cut', 'Press C and choose the groups to separate. Ask first: which side can still write?'],
      heal: ['Heal', 'Press H. Watch how the two sides settle their differences.'],
      act: ['Next act', 'Press “Next act” and choose another system. Everybody stays in the class.'],
      replay: ['Replay', 'Open “Replay” at the top and go back to the moment of the cut.'],
    },
    done: 'done',
    allDone: 'That was the whole lesson.',
  },
  tabs: {
    label: 'Panels',
    left: 'People and groups',
    right: 'Faults and nodes',
    people: 'People',
    groups: 'Groups',
    faults: 'Faults',
    node: 'Node',
    operations: 'Operations',
  },
  trouble: (why: string): string => `The server cannot record, so it refuses every command: ${why}`,
  policy: {
    title: 'When a student’s browser loses its connection',
    keep: ['Keep', 'The node runs on without its student.'],
    pause: ['Pause', 'The node freezes with its state until the browser is back.'],
    crash: ['Crash', 'The node stops, and restarts from its disk when the browser is back.'],
  } satisfies Record<LossPolicy | 'title', string | readonly [string, string]>,
  bots: {
    title: 'Bots',
    off: 'Off',
    slow: 'Slow',
    busy: 'Busy',
    text: 'Nodes without a student read and write by themselves.',
  } satisfies Record<BotLoad | 'title' | 'text', string>,
  picture: 'The cluster',
  notReady: 'Nothing to show yet.',
  pictureFailed: 'The picture could not be drawn. The class runs on.',
  drawAgain: 'Draw again',
  stopped: (why: string): string => `This console can no longer follow the class: ${why}`,
} as const;

/** Why something was refused. The server's own reason begins with the field's name, which a person need not read. */
export function refusalText(code: keyof typeof common.refusal, message: string): string {
  if (code !== 'refused' || message === '') return common.refusal[code];
  const reason = message.replace(/^[\w.]+: /, '');
  return `That is not possible now: ${reason}.`;
}

/** A headline for the ear: some readers spell out what is written in capitals. */
function spoken(headline: Headline): string {
  const word = clusterWords.headline[headline];
  return word.charAt(0) + word.slice(1).toLowerCase();
}

/** News of the class, as it is said aloud. */
export function newsText(news: News): string {
  switch (news.kind) {
    case 'fault':
      return `${faultText(news.fault.what)}.`;
    case 'undone':
      return `Undone: ${faultText(news.fault.what)}.`;
    case 'whole':
      return 'All faults are gone.';
    case 'leader':
      return news.node === null ? 'Nobody leads now.' : `${news.node} leads now.`;
    case 'held':
      return news.held ? 'Time is held.' : 'Time goes on.';
    case 'side':
      return `${sideName(news.side)}: ${spoken(news.side.state).toLowerCase()}. ${news.side.text}`;
    case 'headline':
      return `${spoken(news.situation.headline)}. ${news.situation.text}`;
    default:
      return unreachable(news);
  }
}

/** Words of the strip above the tabs, which shows the sides of the cluster. */
export const situationWords = {
  title: 'The situation',
  nodes: (count: number): string => (count === 1 ? '1 node' : `${count} nodes`),
  leads: (node: string): string => `${node} leads`,
  more: (count: number): string => `and ${count} more sides`,
} as const;
